package io.orderingengine.report;

import io.orderingengine.support.Require;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the shop owes on all balances during a period. Immutable. */
public final class PeriodBalances {
  private final Map<LocalDate, BalanceTotals> days;
  private final BalanceTotals total;

  /** Creates an instance with an immutable copy of the days. */
  public PeriodBalances(Map<LocalDate, BalanceTotals> days, BalanceTotals total) {
    this.days = Collections.unmodifiableMap(new TreeMap<>(days));
    this.total = Require.present("total", total);
  }

  /** Returns every day of the period, in sequence. */
  public Map<LocalDate, BalanceTotals> days() {
    return days;
  }

  /** Returns the first day's opening sum, and the changes of all days. */
  public BalanceTotals total() {
    return total;
  }

  @Override
  public String toString() {
    return "PeriodBalances[days=%s, total=%s]".formatted(days, total);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PeriodBalances that
        && days.equals(that.days)
        && total.equals(that.total);
  }

  @Override
  public int hashCode() {
    return Objects.hash(days, total);
  }
}
