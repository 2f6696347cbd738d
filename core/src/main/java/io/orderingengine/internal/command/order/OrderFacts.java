package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StoreQueries;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The exact facts of an order, including its amount due and its state. The amount due is the
 * {@linkplain OrderMoney shortfall}, but at most {@code maxDueAgain - settled} once the order was
 * paid. Not thread-safe.
 */
public final class OrderFacts extends OrderRowFacts {

  /**
   * The maximum amount that can become due on a paid order: its chargebacks, plus any amount that
   * an imported order never received. A larger shortfall comes from refunds made outside the
   * engine, which the customer does not owe.
   */
  private long maxDueAgain = Long.MAX_VALUE;

  /** The number of reversals before the current command, or 0 if the ledger was not read. */
  private final long reversals;

  OrderFacts(OrderRows rows, OrderExchanges exchanges, PaymentLedger ledger) {
    super(rows, exchanges);
    reversals = ledger.reversals();
    updateMaxDueAgain(ledger);
  }

  /**
   * Creates facts that must not leave this class if they {@linkplain #needsMoreRows need more
   * rows}.
   */
  private OrderFacts(OrderRows rows) {
    super(rows);
    reversals = 0;
  }

  /** Returns the facts of an order that is being placed, and so has no ledger. */
  static OrderFacts ofNewOrder(OrderRows rows) {
    return new OrderFacts(rows);
  }

  /** Returns the facts of a stored order. Reads the ledger only if the amount due depends on it. */
  public static OrderFacts read(OrderRows rows, StoreQueries queries) {
    var facts = new OrderFacts(rows);
    return facts.needsMoreRows() ? PrefetchedOrder.of(rows, true, queries).facts() : facts;
  }

  /** Returns the facts of several stored orders, reading the required ledgers in one batch. */
  public static List<OrderFacts> read(List<OrderRows> orders, StoreQueries queries) {
    List<OrderFacts> plain = orders.stream().map(OrderFacts::new).toList();
    List<OrderRows> unsure =
        plain.stream().filter(OrderFacts::needsMoreRows).map(OrderFacts::rows).toList();
    Map<Long, OrderFacts> exact =
        PrefetchedOrder.withLedgers(unsure, queries).stream()
            .map(PrefetchedOrder::facts)
            .collect(Collectors.toMap(OrderFacts::id, facts -> facts));
    return plain.stream().map(facts -> exact.getOrDefault(facts.id(), facts)).toList();
  }

  private boolean needsMoreRows() {
    return ((lifecycle().wasPaid() || status() == OrderStatus.CANCELLED) && money().shortfall() > 0)
        || OrderExchanges.arePossible(rows());
  }

  private void updateMaxDueAgain(PaymentLedger ledger) {
    if (lifecycle().wasPaid()) {
      long neverReceived =
          status() == OrderStatus.PAID
              ? Math.max(0, money().providerPart() - ledger.received())
              : 0;
      maxDueAgain = Math.addExact(ledger.chargedBack(), neverReceived);
    }
  }

  boolean isDueAgain() {
    return status() == OrderStatus.PAID && amountDue() > 0;
  }

  /**
   * Returns whether units are still reserved although all money was refunded, or although refunds
   * outside the engine have emptied the provider payments.
   */
  public boolean isRefundedButUnshipped() {
    return status() == OrderStatus.PAID
        && units().unitsToShip() > 0
        && !isDueAgain()
        && (isRefundedInFull() || (money().held() <= 0 && money().shortfall() > 0));
  }

  public long amountDue() {
    return Math.max(0, Math.min(money().shortfall(), maxDueAgain - money().settled()));
  }

  /**
   * Returns the part of an unpaid order's amount due that is its price, and not a loss from
   * reversals.
   */
  long unpaidPrice() {
    return status() == OrderStatus.PLACED ? Math.min(amountDue(), money().providerPart()) : 0;
  }

  public OrderState state() {
    return isDueAgain() ? OrderState.PAYMENT_REVERSED : stateIfNothingIsDue();
  }

  /** Applies the ledger's payments to the order, and returns what the providers must refund. */
  long settleWith(PaymentLedger ledger) {
    updateMaxDueAgain(ledger);
    return money().releaseExcess(ledger.held(), maxDueAgain);
  }

  long reversals() {
    return reversals;
  }
}
