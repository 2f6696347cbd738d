package io.orderingengine.report;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The totals of a period per tax rate. Each list has the lowest rate first, and the row without a
 * rate last. It omits rows in which every amount is zero. Immutable.
 *
 * @param days the rows of every day, in sequence
 * @param total the rows of the whole period
 */
public record PeriodTaxes(Map<LocalDate, List<TaxTotals>> days, List<TaxTotals> total) {
  /** Creates an instance with immutable copies of the rows. */
  public PeriodTaxes {
    Map<LocalDate, List<TaxTotals>> copy = new TreeMap<>(days);
    copy.replaceAll((day, rows) -> List.copyOf(rows));
    days = Collections.unmodifiableMap(copy);
    total = List.copyOf(total);
  }
}
