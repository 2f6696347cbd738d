package io.orderingengine.internal.command.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.ledger.FailedAttemptRecorder;
import io.orderingengine.internal.command.ledger.RefundScheduler;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operation on an existing order, with everything that {@link OrderCommand} needs to run it.
 * Immutable.
 *
 * @param kind the {@linkplain OrderCommand#kind command kind}, which is stored with idempotency
 *     keys
 * @param needsLedger whether to read the ledger even if the order has no provider payments
 * @param rows adds the keys of the rows that the operation needs besides the order's own rows
 * @param idempotency the support for idempotency keys, or null if the operation takes no key
 * @param successor returns an operation with more keys, if the rows show that this one lacks some
 */
public record OrderOperation<T>(
    String kind,
    boolean needsLedger,
    BiConsumer<OrderRows, RowKeys.Builder> rows,
    Function<OrderUpdate, Decision<T>> body,
    @Nullable Idempotency<T> idempotency,
    Function<Rows, Optional<OrderOperation<T>>> successor) {
  static final String CANCEL = "cancel";

  /** The kinds of command whose refunds can become store credit. */
  static final Set<String> REFUNDING = Set.of(CANCEL, "refund", "refund money");

  /**
   * The functions that are required for an operation to support idempotency keys.
   *
   * @param arguments adds the operation's arguments to the command's fingerprint
   */
  public record Idempotency<T>(Consumer<Fingerprint> arguments, Reader<T> reader) {}

  /**
   * Reads the result of an earlier call with the same idempotency key. Returns null if that result
   * is not visible in the current snapshot.
   */
  @FunctionalInterface
  public interface Reader<T> {
    @Nullable T read(long resultId, RefundTrackingMode tracking, StoreQueries queries);
  }

  /** A call to the aggregate that returns a rejection, or null on success. */
  @FunctionalInterface
  private interface Change {
    @Nullable Rejection apply(OrderAggregate order);
  }

  private OrderOperation(
      String kind,
      boolean needsLedger,
      BiConsumer<OrderRows, RowKeys.Builder> rows,
      Function<OrderUpdate, Decision<T>> body,
      @Nullable Idempotency<T> idempotency) {
    this(kind, needsLedger, rows, body, idempotency, read -> Optional.empty());
  }

  /** Returns whether the operation reads the order's coupon, and so may give it up. */
  public boolean mayReleaseCoupon(OrderRows order) {
    if (order.order().issuedCouponId() == null) {
      return false;
    }
    RowKeys.Builder keys = RowKeys.builder();
    rows.accept(order, keys);
    return keys.build().tables().contains(Table.ISSUED_COUPONS);
  }

  Idempotency<T> requireIdempotency() {
    return Objects.requireNonNull(idempotency, () -> kind + " takes no idempotency key");
  }

  private OrderOperation<T> acceptingKey(Consumer<Fingerprint> arguments, Reader<T> reader) {
    return new OrderOperation<>(
        kind, needsLedger, rows, body, new Idempotency<>(arguments, reader));
  }

  public static OrderOperation<Order> pay() {
    return of("pay", OrderKeys::addBalanceKey, order -> order.payment().pay())
        .acceptingKey(fingerprint -> {}, OrderResults::readOrder);
  }

  public static OrderOperation<Order> payFromBalance(Money part) {
    return of("pay", OrderKeys::addBalanceKey, order -> order.payment().payFromBalance(part));
  }

  public static OrderOperation<Order> cancel() {
    return of(CANCEL, OrderKeys::addCancellationKeys, order -> order.lifecycle().cancel())
        .acceptingKey(fingerprint -> {}, OrderResults::readOrder);
  }

  public static OrderOperation<Order> cancelUnpaid() {
    return of(CANCEL, OrderKeys::addCancellationKeys, order -> order.lifecycle().cancelUnpaid());
  }

  /**
   * Returns the operation that cancels an invoice.
   *
   * @param areAllBack whether the caller states that every parcel has come back
   * @param wasPaidByReturn whether the order is known to have become paid through a return
   */
  public static OrderOperation<Order> returnUnpaid(boolean areAllBack, boolean wasPaidByReturn) {
    return of(
        CANCEL,
        OrderKeys::addCancellationKeys,
        order -> order.lifecycle().returnUnpaid(areAllBack, wasPaidByReturn));
  }

  public static OrderOperation<Order> applyCoupon(IssuedCouponId coupon) {
    return of(
        "apply coupon",
        (order, keys) ->
            OrderKeys.addRepricingKeys(order, keys.row(Table.ISSUED_COUPONS, coupon.value())),
        order -> order.coupon().applyCoupon(coupon));
  }

  public static OrderOperation<Order> removeCoupon() {
    return of("remove coupon", OrderKeys::addRepricingKeys, order -> order.coupon().removeCoupon());
  }

  public static OrderOperation<Order> changeDeadline(Instant deadline) {
    return of(
        "change deadline",
        (order, keys) -> {},
        order -> order.lifecycle().changeDeadline(deadline));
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
      String kind, Consumer<OpenPaymentTracker> change) {
    return withoutKey(
        kind,
        false,
        (order, keys) -> {},
        update -> {
          change.accept(update.openPayments());
          return update.decide(null);
        });
  }

  public static <T> OrderOperation<T> onOpenPayments(
      String kind, Function<OpenPaymentTracker, T> step) {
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
    return new OrderOperation<>(kind, needsLedger, rows, body, null);
  }

  public static OrderOperation<Order> acceptUnpaid() {
    return of("accept unpaid", (order, keys) -> {}, order -> order.lifecycle().acceptUnpaid());
  }

  public static OrderOperation<Order> ship() {
    return of("ship", (order, keys) -> {}, order -> order.shipping().ship());
  }

  public static OrderOperation<Shipment> ship(NewShipment shipment) {
    return new OrderOperation<>(
        "ship items",
        false,
        (order, keys) -> {},
        update -> update.decideShipment(update.order().shipping().ship(shipment)),
        new Idempotency<>(
            fingerprint -> {
              fingerprint.text(shipment.reference());
              OrderShipments.byOption(shipment)
                  .forEach((option, units) -> fingerprint.number(option).number(units));
            },
            (id, tracking, queries) -> OrderResults.readShipment(id, queries)));
  }

  public static OrderOperation<Order> voidShipment(long shipmentId) {
    return withoutKey(
        "void shipment",
        true,
        (order, keys) -> ItemReturns.addKeys(order.items(), keys),
        update ->
            update.decide(update.order().shipping().voidShipment(shipmentId, update.writeOffs())));
  }

  public static OrderOperation<Order> changeShipmentReference(long id, @Nullable String reference) {
    return of(
        "change shipment reference",
        (order, keys) -> {},
        order -> order.shipping().changeShipmentReference(id, reference));
  }

  public static OrderOperation<Order> writeOff() {
    return onLedger(
        "write off",
        null,
        update -> update.decide(update.order().payment().writeOff(update.writeOffs())));
  }

  public static OrderOperation<Order> returnCoupon() {
    return of("return-coupon", OrderKeys::addCouponKey, order -> order.coupon().returnCoupon());
  }

  public static OrderOperation<Refund> refundItems(List<ReturnedItem> items) {
    var units = new ItemReturns(items);
    BiConsumer<OrderRows, RowKeys.Builder> rows = units::addKeys;
    return new OrderOperation<>(
        "refund",
        false,
        rows.andThen(OrderKeys::addRefundKeys),
        update -> update.decideRefund(update.order().refunds().refundItems(units)),
        new Idempotency<>(units::describe, OrderResults::readRefund));
  }

  public static OrderOperation<Refund> refund(Money amount) {
    return new OrderOperation<>(
        "refund money",
        false,
        OrderKeys::addRefundKeys,
        update -> update.decideRefund(update.order().refunds().refund(amount)),
        new Idempotency<>(
            fingerprint -> fingerprint.number(amount.amount()), OrderResults::readRefund));
  }

  /** Returns the operation that waives an amount, or all that is due if it is null. */
  public static OrderOperation<Refund> waive(@Nullable Money amount) {
    return new OrderOperation<>(
        "waive",
        false,
        OrderKeys::addRefundKeys,
        update -> update.decideRefund(update.order().refunds().waive(amount)),
        new Idempotency<>(
            fingerprint -> fingerprint.number(amount == null ? 0 : amount.amount()),
            OrderResults::readRefund));
  }

  public static OrderOperation<Order> exchange(ReturnedItem returned, ProductOptionId replacement) {
    return exchange(returned, replacement, null);
  }

  private static OrderOperation<Order> exchange(
      ReturnedItem returned, ProductOptionId replacement, @Nullable Long limitCounter) {
    var units = new ItemReturns(List.of(returned));
    return new OrderOperation<>(
        "exchange",
        false,
        (order, keys) -> {
          units.addKeys(order, keys.row(Table.PRODUCT_OPTIONS, replacement.value()));
          PurchaseLimits.addKeys(UserId.of(order.order().userId()), limitCounter, keys);
        },
        update -> update.decide(update.order().exchange().replace(returned, replacement)),
        new Idempotency<>(
            fingerprint -> units.describe(fingerprint.number(replacement.value())),
            OrderResults::readOrder),
        rows ->
            Optional.ofNullable(rows.find(Table.PRODUCT_OPTIONS, replacement.value()))
                .map(ProductOptionRow::limitCounterId)
                .filter(counter -> !counter.equals(limitCounter))
                .map(counter -> exchange(returned, replacement, counter)));
  }

  /**
   * Returns the operation that records a payment event. A shop's first payment event turns on
   * refund tracking.
   */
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
   * Returns the operation that records the refund id that a refund handler returned. If the id
   * already belongs to another refund, the operation's result is false, and the pending refund is
   * escalated to an operator.
   */
  public static OrderOperation<Boolean> completeRefund(
      RefundScheduler.Attempt attempt, PaymentEvent refunded, String error) {
    return onLedger(
        "record payment event",
        refunded.paymentId(),
        update -> {
          var results = new FailedAttemptRecorder(update.order().ledger());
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
        "retry refund", null, update -> update.decide(update.order().retryRefund(refundId)));
  }

  public static OrderOperation<Order> recordManualRefund(long refundId) {
    return onLedger(
        "manual refund",
        null,
        update -> update.decide(update.order().refundAttempts().payManually(refundId)));
  }

  /**
   * Returns an operation that always loads the ledger and takes no idempotency key.
   *
   * @param paymentId the id of a payment that the ledger may not contain yet, or null
   */
  public static <T> OrderOperation<T> onLedger(
      String kind, @Nullable String paymentId, Function<OrderUpdate, Decision<T>> body) {
    return withoutKey(
        kind,
        true,
        (order, keys) ->
            Stream.ofNullable(paymentId).map(Table.OUTSIDE_PAYMENTS::key).forEach(keys::row),
        body);
  }

  private static OrderOperation<Order> of(
      String kind, BiConsumer<OrderRows, RowKeys.Builder> rows, Change change) {
    return withoutKey(kind, false, rows, update -> update.decide(change.apply(update.order())));
  }
}
