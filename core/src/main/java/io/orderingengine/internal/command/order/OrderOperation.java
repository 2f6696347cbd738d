package io.orderingengine.internal.command.order;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.ledger.AttemptResults;
import io.orderingengine.internal.command.ledger.RefundAttempts;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a call does to an existing order. Immutable.
 *
 * @param kind the kind of command, which is stored with its idempotency keys
 * @param needsLedger whether it needs the ledger even if the order holds no provider money
 * @param rows names the rows that it needs besides those of the order
 * @param arguments describes its arguments for an idempotency key
 */
public record OrderOperation<T>(
    String kind,
    boolean needsLedger,
    BiConsumer<OrderRows, RowKeys.Builder> rows,
    Consumer<Fingerprint> arguments,
    Function<OrderUpdate, Decision<T>> body,
    Reader<T> reader) {
  static final String CANCEL = "cancel";

  /**
   * Reads the result of an earlier run, for an idempotency key. Returns null if it is not visible.
   */
  @FunctionalInterface
  public interface Reader<T> {
    @Nullable T read(long resultId, RefundTracking tracking, StoreQueries queries);
  }

  /** An operation of the aggregate, which returns its rejection or null. */
  @FunctionalInterface
  private interface Change {
    @Nullable Rejection apply(OrderAggregate order);
  }

  public static OrderOperation<Order> pay() {
    return of("pay", OrderOperation::nameBalance, OrderAggregate::pay);
  }

  public static OrderOperation<Order> payFromBalance(Money part) {
    return of("pay", OrderOperation::nameBalance, order -> order.payFromBalance(part));
  }

  public static OrderOperation<Order> cancel() {
    return of(CANCEL, OrderOperation::nameForCancellation, OrderAggregate::cancel);
  }

  public static OrderOperation<Order> cancelUnpaid() {
    return of(CANCEL, OrderOperation::nameForCancellation, OrderAggregate::cancelUnpaid);
  }

  public static OrderOperation<Order> returnUnpaid() {
    return of(CANCEL, OrderOperation::nameForCancellation, OrderAggregate::returnUnpaid);
  }

  public static OrderOperation<Order> applyCoupon(IssuedCouponId coupon) {
    return of(
        "apply coupon",
        (order, keys) -> nameForRepricing(order, keys.row(Table.ISSUED_COUPONS, coupon.value())),
        order -> order.applyCoupon(coupon));
  }

  public static OrderOperation<Order> removeCoupon() {
    return of("remove coupon", OrderOperation::nameForRepricing, OrderAggregate::removeCoupon);
  }

  public static OrderOperation<Order> changeDeadline(Instant deadline) {
    return of("change deadline", (order, keys) -> {}, order -> order.changeDeadline(deadline));
  }

  public static OrderOperation<Order> openPayment(String paymentId) {
    return withoutKey(
        "open payment",
        true,
        (order, keys) ->
            keys.row(Table.OPEN_PAYMENTS.key(paymentId)).row(Table.OUTSIDE_PAYMENTS.key(paymentId)),
        update -> update.decide(update.openPayments().open(paymentId)));
  }

  public static OrderOperation<Order> changeOpenPayments(
      String kind, Consumer<OpenPayments> change) {
    return withoutKey(
        kind,
        false,
        (order, keys) -> {},
        update -> {
          change.accept(update.openPayments());
          return update.decide(null);
        });
  }

  public static <T> OrderOperation<T> onOpenPayments(String kind, Function<OpenPayments, T> step) {
    return withoutKey(
        kind,
        false,
        (order, keys) -> {},
        update -> update.accept(step.apply(update.openPayments())));
  }

  private static <T> OrderOperation<T> withoutKey(
      String kind,
      boolean needsLedger,
      BiConsumer<OrderRows, RowKeys.Builder> rows,
      Function<OrderUpdate, Decision<T>> body) {
    return new OrderOperation<>(
        kind, needsLedger, rows, content -> {}, body, (id, tracking, queries) -> null);
  }

  public static OrderOperation<Order> acceptUnpaid() {
    return of("accept unpaid", (order, keys) -> {}, OrderAggregate::acceptUnpaid);
  }

  public static OrderOperation<Order> ship() {
    return of("ship", (order, keys) -> {}, OrderAggregate::ship);
  }

  public static OrderOperation<Shipment> ship(NewShipment shipment) {
    return new OrderOperation<>(
        "ship items",
        false,
        (order, keys) -> {},
        content -> {
          content.text(shipment.reference());
          Shipments.byOption(shipment)
              .forEach((option, units) -> content.number(option).number(units));
        },
        update -> update.decideShipment(update.order().ship(shipment)),
        (id, tracking, queries) -> readShipment(id, queries));
  }

  private static @Nullable Shipment readShipment(long id, StoreQueries queries) {
    ShipmentItemRow first = queries.find(Table.SHIPMENT_ITEMS, id);
    return first == null
        ? null
        : OrderViews.shipments(queries.shipmentItems(first.orderId())).stream()
            .filter(shipment -> shipment.id() == id)
            .findAny()
            .orElse(null);
  }

  public static OrderOperation<Order> voidShipment(long shipmentId) {
    return of(
        "void shipment",
        (order, keys) -> ReturnedUnits.name(order.items(), keys),
        order -> order.voidShipment(shipmentId));
  }

  public static OrderOperation<Order> returnCoupon() {
    return of("return-coupon", OrderOperation::nameCoupon, OrderAggregate::returnCoupon);
  }

  public static OrderOperation<Refund> refundItems(List<ReturnedItem> items) {
    var units = new ReturnedUnits(items);
    BiConsumer<OrderRows, RowKeys.Builder> rows = units::name;
    return new OrderOperation<>(
        "refund",
        false,
        rows.andThen(OrderOperation::nameBalance),
        units::describe,
        update -> update.decideRefund(update.order().refundItems(units)),
        OrderOperation::readRefund);
  }

  public static OrderOperation<Refund> refund(Money amount) {
    return new OrderOperation<>(
        "refund money",
        false,
        OrderOperation::nameBalance,
        content -> content.number(amount.amount()),
        update -> update.decideRefund(update.order().refund(amount)),
        OrderOperation::readRefund);
  }

  /** Records a provider's event. The first event of a shop turns on refund tracking. */
  public static OrderOperation<Order> record(PaymentEvent event) {
    return onLedger(
        "record payment event",
        event.paymentId(),
        update -> {
          update.startTracking();
          Decision<Order> decision = update.decide(update.order().record(event));
          boolean isKnown = decision instanceof Decision.Accept && decision.changes().isEmpty();
          return isKnown ? new Decision.Replay<>(decision) : decision;
        });
  }

  /**
   * Records the refund id that a handler has returned. The result is false, and the refund needs an
   * operator, if the id belongs to another refund.
   */
  public static OrderOperation<Boolean> completeRefund(
      RefundAttempts.Attempt attempt, PaymentEvent refunded, String error) {
    return onLedger(
        "record payment event",
        refunded.paymentId(),
        update -> {
          var results = new AttemptResults(update.order().ledger());
          if (results.belongsToAnotherRefund(attempt, refunded.id())) {
            results.misidentified(attempt, error);
            return update.accept(false);
          }
          Rejection rejection = update.order().record(refunded);
          return rejection == null ? update.accept(true) : Decision.reject(rejection);
        });
  }

  public static OrderOperation<Order> retryRefund(long refundId) {
    return onLedger(
        "retry refund",
        null,
        update -> update.decide(update.order().refundAttempts().retry(refundId)));
  }

  public static OrderOperation<Order> recordManualRefund(long refundId) {
    return onLedger(
        "manual refund",
        null,
        update -> update.decide(update.order().refundAttempts().payManually(refundId)));
  }

  /**
   * Returns an operation on the ledger. It takes no idempotency key.
   *
   * @param paymentId a payment that may be new to the order, or null
   */
  public static <T> OrderOperation<T> onLedger(
      String kind, @Nullable String paymentId, Function<OrderUpdate, Decision<T>> body) {
    return new OrderOperation<>(
        kind,
        true,
        (order, keys) ->
            Stream.ofNullable(paymentId).map(Table.OUTSIDE_PAYMENTS::key).forEach(keys::row),
        content -> {},
        body,
        (id, tracking, queries) -> null);
  }

  private static OrderOperation<Order> of(
      String kind, BiConsumer<OrderRows, RowKeys.Builder> rows, Change change) {
    return new OrderOperation<>(
        kind,
        false,
        rows,
        content -> {},
        update -> update.decide(change.apply(update.order())),
        (id, tracking, queries) -> {
          OrderRows stored = queries.order(id);
          return stored == null ? null : OrderViews.order(stored, tracking, queries);
        });
  }

  private static @Nullable Refund readRefund(
      long id, RefundTracking tracking, StoreQueries queries) {
    RefundRow row = queries.find(Table.REFUNDS, id);
    OrderRows order = row == null ? null : queries.order(row.orderId());
    return row == null || order == null
        ? null
        : OrderViews.refund(
            row, order.payment(), !row.createdAt().isBefore(tracking.hiddenSince(queries)));
  }

  private static void nameBalance(OrderRows order, RowKeys.Builder keys) {
    keys.row(Table.BALANCES, order.order().userId());
  }

  private static void nameCoupon(OrderRows order, RowKeys.Builder keys) {
    Long coupon = order.order().issuedCouponId();
    if (coupon != null) {
      keys.row(Table.ISSUED_COUPONS, coupon);
    }
  }

  private static void nameForRepricing(OrderRows order, RowKeys.Builder keys) {
    nameBalance(order, keys);
    nameCoupon(order, keys);
  }

  static void nameForCancellation(OrderRows order, RowKeys.Builder keys) {
    nameBalance(order, keys);
    nameCoupon(order, keys);
    ReturnedUnits.name(order.items(), keys);
  }
}
