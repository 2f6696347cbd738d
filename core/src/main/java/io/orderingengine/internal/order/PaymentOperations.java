package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.order.ledger.FailedAttemptRecorder;
import io.orderingengine.internal.order.ledger.RefundScheduler;
import io.orderingengine.internal.order.mapper.OrderResults;
import io.orderingengine.internal.order.model.GracePeriod;
import io.orderingengine.internal.order.model.OpenPayments;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link OrderOperation}s on an order's provider payments. */
public final class PaymentOperations {
  /** No limit for {@link #refundStoreCredit}. Its stored fingerprint has no amount. */
  public static final long ALL_CREDIT = Long.MAX_VALUE;

  static final String RECORD = "record payment event";

  private PaymentOperations() {}

  public static OrderOperation<Order> open(String paymentId) {
    return PaymentOperations.<Order>deciding(
            "open payment",
            (order, keys) ->
                keys.row(Table.OPEN_PAYMENTS.key(paymentId))
                    .row(Table.OUTSIDE_PAYMENTS.key(paymentId)),
            update -> update.decide(open(paymentId, update)))
        .withLedger();
  }

  private static @Nullable Rejection open(String paymentId, OrderUpdate update) {
    OpenPaymentRow known = update.context().find(Table.OPEN_PAYMENTS.key(paymentId));
    OrderId owner = known == null ? update.otherOwner(paymentId) : OrderId.of(known.orderId());
    if (owner != null && !owner.equals(update.order().facts().id())) {
      return new PaymentOfAnotherOrder(paymentId, owner);
    }
    if (known == null) {
      update.order().openPayments().open(paymentId);
    }
    return null;
  }

  public static OrderOperation<Order> close(String paymentId) {
    return change("close payment", update -> update.order().openPayments().close(paymentId));
  }

  public static OrderOperation<Optional<OpenPayments.Check>> beginCheck(
      String paymentId, GracePeriod grace) {
    return deciding(
        "claim open payment",
        OrderKeys::addNone,
        update -> update.accept(update.order().openPayments().claim(paymentId, grace)));
  }

  public static OrderOperation<Order> failCheck(OpenPayments.Check check, GracePeriod grace) {
    return change(
        "open payment failed",
        update ->
            update
                .order()
                .openPayments()
                .backOff(check, grace, update.writer().rows().order().modifiedAt()));
  }

  public static OrderOperation<Order> keepOpen(
      OpenPayments.Check check, Duration time, GracePeriod grace) {
    return change(
        "keep open payment", update -> update.order().openPayments().keepFor(check, time, grace));
  }

  private static OrderOperation<Order> change(String kind, Consumer<OrderUpdate> change) {
    return deciding(
        kind,
        OrderKeys::addNone,
        update -> {
          change.accept(update);
          return update.decide(null);
        });
  }

  public static OrderOperation<Order> record(PaymentEvent event) {
    return recording(
        List.of(Table.OUTSIDE_PAYMENTS.key(event.paymentId())),
        update -> update.decide(update.record(event)));
  }

  /** Returns an operation that records an event, and is a replay if it changes nothing. */
  static OrderOperation<Order> recording(
      List<UniqueKey<?>> rows, Function<OrderUpdate, Decision<Order>> body) {
    return PaymentOperations.<Order>deciding(
            RECORD,
            (order, keys) -> rows.forEach(keys::row),
            update -> {
              Decision<Order> decision = body.apply(update);
              boolean isKnown = decision instanceof Decision.Accept && decision.changes().isEmpty();
              return isKnown ? new Decision.Replay<>(decision) : decision;
            })
        .withLedger();
  }

  /**
   * Returns the operation that records the refund id that a refund handler returned. If the id
   * already belongs to another refund, the operation's result is false, and the pending refund is
   * escalated to an operator.
   */
  public static OrderOperation<Boolean> completeRefund(
      RefundScheduler.Attempt attempt, PaymentEvent refunded, String error) {
    return onLedger(
        RECORD,
        refunded.paymentId(),
        update -> {
          var results = new FailedAttemptRecorder(update.order().ledger());
          if (results.belongsToAnotherRefund(attempt, refunded.id())) {
            results.misidentified(attempt, error);
            return update.accept(false);
          }
          Rejection rejection = update.record(refunded);
          return rejection == null ? update.accept(true) : Decision.reject(rejection);
        });
  }

  public static OrderOperation<Order> retryRefund(long refundId) {
    return onLedger(
        "retry refund",
        null,
        update -> {
          update.writer().noteReasonAs("refund retry");
          return update.decide(update.refundAttempts().retry(refundId));
        });
  }

  public static OrderOperation<Order> recordManualRefund(long refundId) {
    return onLedger(
        "manual refund",
        null,
        update ->
            update.decide(
                update.isStoreCredit(refundId)
                    ? new RefundNotPending(refundId)
                    : update.refundAttempts().payManually(refundId)));
  }

  public static OrderOperation<Order> settleAsStoreCredit(long refundId) {
    return PaymentOperations.<Order>deciding(
            "settle as credit",
            OrderKeys::addBalanceKey,
            update -> update.decide(update.order().settleAsCredit(refundId)))
        .withLedger()
        .keyed(fingerprint -> fingerprint.number(refundId), OrderResults::readOrder);
  }

  public static OrderOperation<Order> refundStoreCredit(long most) {
    return PaymentOperations.<Order>deciding(
            "refund store credit",
            OrderKeys::addBalanceKey,
            update ->
                update.decide(
                    update
                        .order()
                        .refundStoreCredit(most, update::isStoreCredit, update.context()::nextId)))
        .withLedger()
        .keyed(
            most == ALL_CREDIT ? fingerprint -> {} : fingerprint -> fingerprint.number(most),
            OrderResults::readOrder);
  }

  public static OrderOperation<Order> confirmRefundNotMade(long refundId) {
    return onLedger(
        "confirm refund not made",
        null,
        update -> update.decide(update.refundAttempts().confirmNotMade(refundId)));
  }

  /**
   * Returns an operation that always loads the ledger and takes no idempotency key.
   *
   * @param paymentId the id of a payment that the ledger may not contain yet, or null
   */
  public static <T> OrderOperation<T> onLedger(
      String kind, @Nullable String paymentId, Function<OrderUpdate, Decision<T>> body) {
    return deciding(
            kind,
            (order, keys) ->
                Stream.ofNullable(paymentId).map(Table.OUTSIDE_PAYMENTS::key).forEach(keys::row),
            body)
        .withLedger();
  }

  /** Returns an operation that also applies to a top-up, which a provider pays and refunds. */
  private static <T> OrderOperation<T> deciding(
      String kind,
      BiConsumer<OrderRows, RowKeys.Builder> rows,
      Function<OrderUpdate, Decision<T>> body) {
    return OrderOperation.deciding(kind, rows, body).forTopUps(TopUpGate.ALWAYS);
  }
}
