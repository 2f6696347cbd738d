package io.orderingengine.report;

import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the shop owes on all balances, and how that changed in a day or a period. {@link #spent} and
 * {@link #withdrawals} are positive for money that has left the balances. Immutable.
 */
public final class BalanceTotals {
  /** The totals of a shop without balances. */
  public static final BalanceTotals ZERO =
      new BalanceTotals(Money.ZERO, Money.ZERO, Money.ZERO, Money.ZERO, Money.ZERO, Money.ZERO);

  private final Money opening;
  private final Money topUps;
  private final Money storeCredit;
  private final Money refunds;
  private final Money spent;
  private final Money withdrawals;
  private final Money closing;

  /**
   * Creates an instance, and calculates its closing sum.
   *
   * @throws ArithmeticException if a sum overflows a {@code long}
   */
  public BalanceTotals(
      Money opening,
      Money topUps,
      Money storeCredit,
      Money refunds,
      Money spent,
      Money withdrawals) {
    this.opening = Require.present("opening", opening);
    this.topUps = Require.present("topUps", topUps);
    this.storeCredit = Require.present("storeCredit", storeCredit);
    this.refunds = Require.present("refunds", refunds);
    this.spent = Require.present("spent", spent);
    this.withdrawals = Require.present("withdrawals", withdrawals);
    closing = opening.minus(spent).minus(withdrawals).plus(storeCredit).plus(topUps).plus(refunds);
  }

  /** Returns the sum of all balances at the start. */
  public Money opening() {
    return opening;
  }

  /** Returns the top-ups, including those by card, opening balances and received transfers. */
  public Money topUps() {
    return topUps;
  }

  /**
   * Returns the store credit that was granted, less the credit that went back to cards. Can be
   * negative.
   */
  public Money storeCredit() {
    return storeCredit;
  }

  /**
   * Returns the money that orders had taken from balances and have given back, including that of
   * expired orders.
   */
  public Money refunds() {
    return refunds;
  }

  /**
   * Returns the money that orders have taken from balances, even if they are still unpaid, and the
   * collected chargebacks of top-ups.
   */
  public Money spent() {
    return spent;
  }

  /** Returns the withdrawals, sent transfers and payouts, less the payouts that have returned. */
  public Money withdrawals() {
    return withdrawals;
  }

  /**
   * Returns the sum of all balances at the end: {@code opening + topUps + storeCredit + refunds -
   * spent - withdrawals}.
   */
  public Money closing() {
    return closing;
  }

  @Override
  public String toString() {
    return "BalanceTotals[opening=%s, topUps=%s, storeCredit=%s, refunds=%s, spent=%s, withdrawals=%s]"
        .formatted(opening, topUps, storeCredit, refunds, spent, withdrawals);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof BalanceTotals that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<Money> components() {
    return List.of(opening, topUps, storeCredit, refunds, spent, withdrawals);
  }
}
