package io.orderingengine.internal;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.ledger.LedgerEntry;
import io.orderingengine.internal.command.ledger.LedgerHistory;
import io.orderingengine.internal.command.ledger.RefundAttempts;
import io.orderingengine.internal.command.order.ChangeOptions;
import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.internal.command.order.RefundTracking;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

public final class EnginePayments implements Payments {
  private static final int MAX_ATTEMPTS = 1_000;

  private final OrderCalls calls;
  private final CommandGateway gateway;
  private final Runnable startTracking;

  /** Whether the shop is known to track refunds. */
  private volatile boolean isTracked;

  private volatile Runnable afterRetry = () -> {};

  public EnginePayments(OrderCalls calls, Runnable startTracking) {
    this.calls = calls;
    this.startTracking = startTracking;
    gateway = calls.gateway();
    isTracked = calls.tracking() == RefundTracking.ON;
  }

  /** Throws unless refunds are tracked, or tracking can start because there are no payments yet. */
  private void requireTracking() {
    if (calls.tracking() == RefundTracking.OFF) {
      throw new IllegalStateException(
          "this engine was built with repayments(false), so it tracks no refunds: remove that setting");
    }
    if (isTracked) {
      return;
    }
    // The first payment commits together with the setting, so the setting is read second.
    boolean hasPayments =
        !gateway.read(queries -> queries.chunk(Table.OUTSIDE_PAYMENTS, 0, 1)).isEmpty();
    isTracked =
        gateway
            .find(queries -> queries.find(Table.SETTINGS, SettingRow.REFUND_TRACKING), row -> row)
            .isPresent();
    if (hasPayments && !isTracked) {
      throw new IllegalStateException(
          "this shop has provider payments whose refunds the engine has not tracked. Stop sending"
              + " toReturn() amounts yourself, then build an engine with repayments(true) once:"
              + " earlier refunds count as sent from then on");
    }
  }

  @Override
  public Outcome<Order> record(OrderId orderId, PaymentEvent event) {
    String paymentId = Require.present("event", event).paymentId();
    requireTracking();
    return calls.run(
        orderId,
        OrderOperation.onLedger(
            "record payment event",
            paymentId,
            order -> {
              OrderId owner = order.otherOwner(paymentId);
              if (owner != null) {
                return Decision.reject(new PaymentOfAnotherOrder(paymentId, owner));
              }
              order.startTracking();
              order.eventsOf(paymentId).record(event);
              return order.accept();
            }));
  }

  @Override
  public List<RecordedPaymentEvent> history(OrderId orderId) {
    long id = Require.present("orderId", orderId).value();
    return gateway.read(
        queries -> {
          OrderRows order = queries.order(id);
          return order == null
              ? List.of()
              : LedgerHistory.of(order, queries.outsidePayments(id), queries.repayments(id));
        });
  }

  @Override
  public List<PendingRefund> pendingRefunds(OrderId orderId) {
    long id = Require.present("orderId", orderId).value();
    requireTracking();
    return gateway.read(queries -> queries.repayments(id)).stream()
        .filter(row -> row.doneAt() == null)
        .map(this::pending)
        .sorted(Comparator.comparing(PendingRefund::createdAt))
        .toList();
  }

  @Override
  public Page<PendingRefund> pendingRefunds(PageRequest request) {
    requireTracking();
    return gateway.page(
        request, StoreQueries::dueRepayments, CommandGateway::position, this::pending);
  }

  private PendingRefund pending(RepaymentRow row) {
    return RefundAttempts.pending(new LedgerEntry(row), gateway.now());
  }

  @Deprecated
  @Override
  public int sendRefunds(RefundHandler handler, int max) {
    Require.present("handler", handler);
    Require.within(1, MAX_ATTEMPTS, "max", max);
    calls.options().requireNoVersion("sendRefunds");
    return send(handler, max, () -> false, () -> {}, failure -> {});
  }

  /**
   * Sends pending refunds, and returns the number of attempts.
   *
   * @param isStopped whether no further attempt may begin
   * @param onSent runs after each recorded refund
   * @param onFailure receives the failure of each attempt, which is also logged
   */
  public int send(
      RefundHandler handler,
      int max,
      BooleanSupplier isStopped,
      Runnable onSent,
      Consumer<Throwable> onFailure) {
    return gateway.outside(
        "sending refunds",
        () -> {
          requireTracking();
          if (!isTracked) {
            startTracking.run();
          }
          EnginePayments plain = with(ChangeOptions.NONE);
          return new RefundSender(plain.calls, plain, handler, onSent, onFailure)
              .send(max, isStopped);
        });
  }

  @Override
  public Outcome<Order> retryRefund(long refundId) {
    Outcome<Order> outcome =
        onRefund("retry refund", refundId, attempts -> attempts.retry(refundId));
    afterRetry.run();
    return outcome;
  }

  /** Sets what runs after each call of {@link #retryRefund}. */
  public void afterRetry(Runnable action) {
    afterRetry = action;
  }

  @Override
  public Outcome<Order> recordManualRefund(long refundId) {
    return onRefund("manual refund", refundId, attempts -> attempts.payManually(refundId));
  }

  @Override
  public Payments ifVersion(long version) {
    return with(calls.options().ifVersion(version));
  }

  @Override
  public Payments withReason(String reason) {
    return with(calls.options().withReason(reason));
  }

  private EnginePayments with(ChangeOptions options) {
    var view = new EnginePayments(calls.with(options), startTracking);
    view.isTracked = isTracked;
    view.afterRetry = afterRetry;
    return view;
  }

  private Outcome<Order> onRefund(String kind, long refundId, Consumer<RefundAttempts> change) {
    Require.positive("refundId", refundId);
    requireTracking();
    return calls.runOnOwner(
        OrderCalls.ownerOfRefund(refundId),
        new RefundNotPending(refundId),
        OrderOperation.onLedger(
            kind,
            null,
            order -> {
              change.accept(new RefundAttempts(order.ledger()));
              return order.accept();
            }));
  }
}
