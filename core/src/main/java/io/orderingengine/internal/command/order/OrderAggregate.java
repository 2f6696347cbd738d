package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.internal.command.ledger.PaymentEventRecorder;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.RefundScheduler;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An existing order and its payment ledger during one command, with the operations grouped by
 * subject. Each operation either returns a rejection, or updates the {@link OrderFacts} and returns
 * null. {@link OrderSettlement} and {@link OrderWriter} derive all other changes. Not thread-safe.
 */
public final class OrderAggregate {
  private final DecisionContext context;
  private final OrderChangeOptions options;
  private final OrderFacts before;
  private final OrderFacts order;
  private final PaymentLedger ledger;
  private final OrderShipments shipments;
  private final OrderCouponEditor couponEditor;
  private OrderChangeType change = OrderChangeType.MONEY;

  /** The id of the payment whose event is being recorded, or null. */
  private @Nullable String reportedPayment;

  /** The history's description of a change that no other row records, or null. */
  private @Nullable String note;

  OrderAggregate(
      OrderRows rows,
      PaymentLedger ledger,
      PrefetchedOrder prefetched,
      OrderChangeOptions options,
      DecisionContext context) {
    this.ledger = ledger;
    this.options = options;
    this.context = context;
    before = new OrderFacts(rows, prefetched.exchanges(), ledger);
    order = new OrderFacts(rows, prefetched.exchanges(), ledger);
    shipments =
        new OrderShipments(order, rows.shipmentItems(id -> prefetched.shipmentItems()), context);
    couponEditor = new OrderCouponEditor(order, prefetched.claim(), context);
  }

  PaymentOperations payment() {
    return new PaymentOperations(this, order, context);
  }

  CouponOperations coupon() {
    return new CouponOperations(this, order);
  }

  LifecycleOperations lifecycle() {
    return new LifecycleOperations(this, order, shipments, context);
  }

  ShippingOperations shipping() {
    return new ShippingOperations(this, order, shipments, context);
  }

  RefundOperations refunds() {
    return new RefundOperations(this, order, shipments, context);
  }

  ExchangeOperation exchange() {
    return new ExchangeOperation(this, order, shipments, context);
  }

  OrderCouponEditor couponEditor() {
    return couponEditor;
  }

  /** Records which kind of change the operation has made. */
  void changed(OrderChangeType type) {
    change = type;
  }

  void addNote(String text) {
    note = text;
  }

  OrderChangeOptions options() {
    return options;
  }

  public OrderId id() {
    return OrderId.of(order.id());
  }

  /** Returns the order's state and amounts, including the changes made so far. */
  public OrderFacts facts() {
    return order;
  }

  OrderFacts factsBefore() {
    return before;
  }

  OrderChangeType change() {
    return change;
  }

  @Nullable String reportedPayment() {
    return reportedPayment;
  }

  @Nullable String note() {
    return note;
  }

  public PaymentLedger ledger() {
    return ledger;
  }

  public RefundScheduler refundAttempts() {
    return new RefundScheduler(id(), ledger);
  }

  @Nullable Rejection retryRefund(long refundId) {
    note = options.reason() == null ? null : "refund retry";
    return refundAttempts().retry(refundId);
  }

  /** Records a payment event. The command must have declared the payment id as a row key. */
  public @Nullable Rejection record(PaymentEvent event) {
    OrderId owner = otherOwner(event.paymentId());
    if (owner != null) {
      return new PaymentOfAnotherOrder(event.paymentId(), owner);
    }
    return eventRecorderFor(event.paymentId()).record(event);
  }

  /**
   * Returns a recorder for a payment's events. Also stores {@code paymentId} as the id of the
   * payment whose event is being recorded.
   */
  public PaymentEventRecorder eventRecorderFor(String paymentId) {
    reportedPayment = paymentId;
    return new PaymentEventRecorder(ledger);
  }

  /** Returns the id of a different order that the payment belongs to, or null. */
  public @Nullable OrderId otherOwner(String paymentId) {
    OutsidePaymentRow row = context.find(Table.OUTSIDE_PAYMENTS.key(paymentId));
    return row == null || row.orderId() == order.id() || ledger.hasPayment(paymentId)
        ? null
        : OrderId.of(row.orderId());
  }

  /** Returns the rows of the shipment that the operation has created or changed. */
  List<ShipmentItemRow> changedShipment() {
    return shipments.changed();
  }

  boolean isOverdue() {
    return order.status() == OrderStatus.PLACED
        && RowConverter.isReached(order.lifecycle().expiresAt(), context.now());
  }

  long newlyRefunded() {
    return order.money().refunded() - before.money().refunded();
  }
}
