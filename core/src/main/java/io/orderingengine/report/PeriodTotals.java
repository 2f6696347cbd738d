package io.orderingengine.report;

import java.util.List;

/**
 * The totals of a period. Immutable.
 *
 * @param days each day of the period in order, including the days without sales
 * @param total the sum of the days
 */
public record PeriodTotals(List<DayTotals> days, Totals total) {
  /** The maximum number of days in a period. */
  public static final int MAX_DAYS = 366;

  /** Creates totals with an immutable copy of the days. */
  public PeriodTotals {
    days = List.copyOf(days);
  }
}
