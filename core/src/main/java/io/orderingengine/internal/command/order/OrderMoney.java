package io.orderingengine.internal.command.order;

import static io.orderingengine.internal.command.order.NullableAmounts.nullIfZero;
import static io.orderingengine.internal.command.order.NullableAmounts.zeroIfNull;

import io.orderingengine.check.RowEdit;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.ItemExchangeRow;
import io.orderingengine.spi.OrderRow;
import java.math.BigInteger;

/**
 * What was paid and refunded for an order. Not thread-safe.
 *
 * <pre>
 * price - deducted    = balance part + provider part
 * refunded - deducted = balance refunds + provider refunds
 * shortfall           = provider part - provider refunds - held - settled
 * deducted &lt;= refunded &lt;= price
 * </pre>
 *
 * <p>Refunds go to the provider first and then to the balance, or to both proportionally. The split
 * is applied to the running total of all refunds, so any sequence of refunds adds up to exactly
 * what was paid.
 */
public final class OrderMoney {
  private final OrderRow stored;
  private final OrderLifecycle lifecycle;
  private final OrderUnits units;
  private final OrderPricing pricing;
  private long balancePart;

  /** The sum of the money-only refunds, for which the customer returned no units. */
  private long otherRefunds;

  /** The amount that the shop has withheld from the refunds for returned units. */
  private long withheld;

  /** The sum of the refunds that reduced the amount due before the order was paid. */
  private long deducted;

  /** The amount paid from the balance to cover chargebacks. */
  private long settled;

  /**
   * The net amount from provider payments that the shop keeps after sending all pending refunds.
   */
  private long held;

  /** Whether the current command waives an amount. */
  private boolean isWaiving;

  OrderMoney(OrderRow row, OrderLifecycle lifecycle, OrderUnits units, OrderPricing pricing) {
    stored = row;
    this.lifecycle = lifecycle;
    this.units = units;
    this.pricing = pricing;
    otherRefunds = zeroIfNull(row.otherRefunds());
    withheld = zeroIfNull(row.keptAmount()) - keptForReplacements();
    if (withheld < 0 && keptForReplacements() > 0) {
      // A process of schema version 8 has paid a money-only refund out of the kept amount.
      otherRefunds -= withheld;
      withheld = 0;
    }
    deducted = zeroIfNull(row.deductedAmount());
    settled = zeroIfNull(row.settledAmount());
    balancePart = lifecycle.isPaidFromBalance() ? payable() : chosenBalancePart();
    held = row.outsideAmount() == null ? impliedHeld() : row.outsideAmount();
  }

  /** Replaces the part of the price that the balance pays. */
  void payFromBalance(long part) {
    balancePart = Math.min(part, payable());
  }

  /** Covers a chargeback from the balance. */
  void settleFromBalance(long amount) {
    settled += amount;
  }

  /** Keeps a part of the value of returned units. */
  void withhold(long amount) {
    withheld += amount;
  }

  /** Refunds an amount without units. Money withheld from earlier returns is refunded first. */
  void refund(long amount) {
    long fromWithheld = Math.min(withheld, amount);
    withheld -= fromWithheld;
    otherRefunds += amount - fromWithheld;
  }

  void waive(long amount) {
    refund(amount);
    isWaiving = true;
  }

  boolean isWaiving() {
    return isWaiving;
  }

  /** Applies a refund to the amount due of an unpaid order. */
  void deduct(long amount) {
    deducted += amount;
  }

  /**
   * Keeps what the shop is entitled to, and returns the rest, which the providers must refund.
   * Money that the balance paid after a chargeback is released first.
   *
   * @param providerPayments the net amount of the provider payments
   * @param maxSettled the most that the balance may have to cover
   */
  long releaseExcess(long providerPayments, long maxSettled) {
    settled = Math.min(settled, maxSettled);
    long excess =
        Math.max(0, Math.addExact(Math.subtractExact(providerPayments, entitled()), settled));
    long owed = Math.max(0, excess - settled);
    settled -= excess - owed;
    held = providerPayments - owed;
    return owed;
  }

  public long held() {
    return held;
  }

  public long deducted() {
    return deducted;
  }

  public long balancePart() {
    return balancePart;
  }

  long otherRefunds() {
    return otherRefunds;
  }

  long withheld() {
    return withheld;
  }

  long settled() {
    return settled;
  }

  /**
   * Returns the part of the price that the customer chose to pay from the balance, before the order
   * was paid.
   */
  public long chosenBalancePart() {
    Long chosen = stored.chosenBalanceAmount();
    return chosen == null ? zeroIfNull(stored.balanceAmount()) : chosen;
  }

  public long payable() {
    return pricing.price() - deducted;
  }

  public long providerPart() {
    return payable() - balancePart;
  }

  /**
   * Returns the total amount refunded. This is the sum of all refunds, capped at the price, minus
   * the amount that the shop withheld from refunds for returned units.
   */
  public long refunded() {
    return otherRefunds
        + Math.min(pricing.price() - otherRefunds, units.valueOfReturnedUnits())
        - withheld;
  }

  long providerRefunds() {
    return providerShareOf(refunded() - deducted);
  }

  /**
   * Returns the part of {@code refunds} that goes to the user's balance.
   *
   * @param refunds the total of all refunds of a paid order
   */
  public long balanceShareOf(long refunds) {
    return refunds - providerShareOf(refunds);
  }

  private long providerShareOf(long refunds) {
    return stored.isShared() && refunds > 0
        ? BigInteger.valueOf(refunds)
            .multiply(BigInteger.valueOf(providerPart()))
            .divide(BigInteger.valueOf(payable()))
            .longValueExact()
        : Math.min(refunds, providerPart());
  }

  public long balanceRefunds() {
    return refunded() - deducted - providerRefunds();
  }

  /** Returns the amount from provider payments that the shop is entitled to keep. */
  public long entitled() {
    return lifecycle.status() == OrderStatus.CANCELLED ? 0 : providerPart() - providerRefunds();
  }

  /**
   * Returns the part of the {@link #entitled} amount that is not covered. Provider payments count
   * as cover, and so does money paid from the balance after a chargeback.
   */
  long shortfall() {
    return shortfallWith(held);
  }

  long shortfallWith(long providerPayments) {
    return Math.max(0, Math.subtractExact(entitled() - settled, providerPayments));
  }

  /** Returns the net amount paid from the user's balance, after refunds. */
  public long takenFromBalance() {
    return (lifecycle.status() == OrderStatus.CANCELLED ? 0 : balancePart - balanceRefunds())
        + settled;
  }

  /** Returns the default for {@link #held} when the order row does not store it. */
  long impliedHeld() {
    return lifecycle.status() == OrderStatus.PAID ? entitled() : 0;
  }

  /**
   * Returns the part of {@code kept_amount} that offsets the exchanged units; see {@link
   * ItemExchangeRow}.
   */
  private long keptForReplacements() {
    long most = pricing.price() - otherRefunds;
    return units.exchanges().rows().isEmpty()
        ? 0
        : Math.min(most, units.priceOfReturnedUnits())
            - Math.min(most, units.valueOfReturnedUnits());
  }

  void writeTo(RowEdit<OrderRow> row) {
    row.set(OrderRow::outsideAmount).to(held);
    row.set(OrderRow::otherRefunds).to(nullIfZero(otherRefunds));
    row.set(OrderRow::keptAmount).to(nullIfZero(withheld + keptForReplacements()));
    row.set(OrderRow::deductedAmount).to(nullIfZero(deducted));
    row.set(OrderRow::settledAmount).to(nullIfZero(settled));
    boolean keepsChoice = lifecycle.isPaidFromBalance() && chosenBalancePart() <= pricing.price();
    if (!keepsChoice && balancePart != chosenBalancePart()) {
      row.set(OrderRow::chosenBalanceAmount).to(balancePart);
    }
  }
}
