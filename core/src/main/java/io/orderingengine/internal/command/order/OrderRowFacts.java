package io.orderingengine.internal.command.order;

import io.orderingengine.check.RowEdit;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import java.time.Instant;

/**
 * What an order's own rows tell, without its payment ledger. The amount due and the state depend on
 * the ledger, so only {@link OrderFacts} has them. Not thread-safe.
 */
public sealed class OrderRowFacts permits OrderFacts {
  private final OrderRows rows;
  private final OrderLifecycle lifecycle;
  private final OrderUnits units;
  private final OrderPricing pricing;
  private final OrderMoney money;

  /**
   * Creates facts that take exchanged units for returned ones. That changes no public amount, but
   * may change the payment status.
   */
  public OrderRowFacts(OrderRows rows) {
    this(rows, OrderExchanges.NONE);
  }

  public OrderRowFacts(OrderRows rows, OrderExchanges exchanges) {
    this.rows = rows;
    lifecycle = new OrderLifecycle(rows.order(), rows.payment());
    units = new OrderUnits(rows, exchanges, lifecycle);
    pricing = new OrderPricing(rows.order());
    money = new OrderMoney(rows.order(), lifecycle, units, pricing);
  }

  /** Returns the rows as they were read. */
  public OrderRows rows() {
    return rows;
  }

  OrderLifecycle lifecycle() {
    return lifecycle;
  }

  OrderUnits units() {
    return units;
  }

  OrderPricing pricing() {
    return pricing;
  }

  public OrderMoney money() {
    return money;
  }

  public OrderStatus status() {
    return lifecycle.status();
  }

  /** Returns whether the order's state can be {@code PAYMENT_REVERSED}. */
  public boolean mayBeDueAgain() {
    return status() == OrderStatus.PAID && money.shortfall() > 0;
  }

  public long id() {
    return rows.order().id();
  }

  public boolean hasShippedUnits() {
    return units.items().stream().anyMatch(item -> item.unitsShipped(units.shippedAt()) > 0);
  }

  boolean isShippedUnpaid() {
    return status() == OrderStatus.PLACED && units.shippedAt() != null;
  }

  /**
   * Returns whether refunds have removed all units and the whole price of an order that was never
   * paid, and that no provider payment covers in part.
   */
  public boolean isUndone() {
    return !lifecycle.wasPaid()
        && units.unreturnedUnits() == 0
        && money.refunded() == pricing.price()
        && money.providerPart() == 0;
  }

  /**
   * Returns whether the shop waived the whole price before the order was paid; a refund counts as a
   * waiver only before shipment. The stored payment status keeps that decision, so an order that
   * was stored as refunded stays so.
   */
  private boolean isWaived() {
    PaymentStatus stored = rows.payment().status();
    return money.payable() == 0
        && money.otherRefunds() > 0
        && (stored == PaymentStatus.PENDING
            ? units.shippedAt() == null || money.isWaiving()
            : stored != PaymentStatus.REFUNDED);
  }

  public boolean wasPaidAtCheckout() {
    return status() != OrderStatus.PLACED && rows.order().expiresAt() == null;
  }

  /** Returns the order's state, ignoring chargebacks. */
  public OrderState stateIfNothingIsDue() {
    return switch (status()) {
      case PLACED -> unpaidState();
      case PAID -> paidState();
      case CANCELLED -> lifecycle.isExpired() ? OrderState.EXPIRED : OrderState.CANCELLED;
    };
  }

  private OrderState unpaidState() {
    if (units.shippedAt() != null) {
      return OrderState.SHIPPED_UNPAID;
    }
    return lifecycle.expiresAt() == null && !isRefundedInFull()
        ? OrderState.AWAITING_SHIPMENT
        : OrderState.AWAITING_PAYMENT;
  }

  private OrderState paidState() {
    if (isRefundedInFull()) {
      return OrderState.REFUNDED;
    }
    return units.shippedAt() == null ? OrderState.AWAITING_SHIPMENT : OrderState.SHIPPED;
  }

  /** Returns whether all units or all money were refunded, in the engine or outside it. */
  boolean isRefundedInFull() {
    boolean holdsNothing =
        status() == OrderStatus.PAID && money.held() <= -money.takenFromBalance();
    return units.unreturnedUnits() == 0
        || (pricing.price() > 0
            && !isWaived()
            && (money.refunded() == pricing.price() || holdsNothing));
  }

  public PaymentStatus paymentStatus() {
    if (status() != OrderStatus.PAID) {
      PaymentStatus cancelled =
          lifecycle.paidAt() == null ? PaymentStatus.CANCELLED : PaymentStatus.REFUNDED;
      return status() == OrderStatus.PLACED ? PaymentStatus.PENDING : cancelled;
    }
    boolean hasMoneyRefunds = money.otherRefunds() > 0 && !isWaived();
    if (!hasMoneyRefunds && !units.hasRefundedUnits()) {
      return PaymentStatus.PAID;
    }
    return (hasMoneyRefunds || units.unreturnedUnits() == 0) && money.refunded() == pricing.price()
        ? PaymentStatus.REFUNDED
        : PaymentStatus.PARTLY_REFUNDED;
  }

  boolean differsFrom(OrderRowFacts other) {
    return !toRow().build().equals(other.toRow().build());
  }

  PaymentRow toPaymentRow(Instant modifiedAt) {
    PaymentRow row = rows.payment();
    var copy = new RowEdit<>(row);
    copy.set(PaymentRow::status).to(paymentStatus());
    copy.set(PaymentRow::amount).to(pricing.price());
    copy.set(PaymentRow::paidAt).to(lifecycle.paidAt());
    copy.set(PaymentRow::reference).to(lifecycle.paymentId());
    copy.set(PaymentRow::modifiedAt).to(modifiedAt);
    return copy.build();
  }

  /** Returns a copy of the order's row, with the current values of all versioned columns. */
  RowEdit<OrderRow> toRow() {
    var row = new RowEdit<>(rows.order());
    lifecycle.writeTo(row);
    pricing.writeTo(row);
    money.writeTo(row);
    row.set(OrderRow::shippedAt).to(units.shippedAt());
    return row;
  }
}
