package io.orderingengine.internal;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.ledger.EntryEncoding;
import io.orderingengine.internal.command.ledger.RefundAttempts;
import io.orderingengine.internal.command.ledger.RefundAttempts.Attempt;
import io.orderingengine.internal.command.ledger.RefundAttempts.Lease;
import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One run that sends pending refunds through a handler. {@link RefundAttempts} has the rules; each
 * step here is a command of its own, so no transaction is open while the provider is called.
 */
final class RefundSender {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.payments");
  private static final Duration SHORTEST_LEASE = Duration.ofMillis(1);
  private static final Duration LONGEST_LEASE = Duration.ofDays(1);
  private static final int PAGE = 100;

  private final OrderCalls calls;
  private final Payments payments;
  private final RefundHandler handler;
  private final Runnable onSent;
  private final Consumer<Throwable> onFailure;
  private final Duration leaseTime;
  private final Duration keyLifetime;

  RefundSender(
      OrderCalls calls,
      Payments payments,
      RefundHandler handler,
      Runnable onSent,
      Consumer<Throwable> onFailure) {
    this.calls = calls;
    this.payments = payments;
    this.handler = handler;
    this.onSent = onSent;
    this.onFailure = onFailure;
    leaseTime = Require.within(SHORTEST_LEASE, LONGEST_LEASE, "lease", handler.lease());
    keyLifetime = Require.present("keyLifetime", handler.keyLifetime());
  }

  /** Returns the number of attempts. A stop or an interrupt ends the run after the current one. */
  int send(int max, BooleanSupplier isStopped) {
    CommandGateway gateway = calls.gateway();
    Iterator<RepaymentRow> open =
        Page.stream(
                PageRequest.oldestFirst(PAGE),
                request ->
                    gateway.page(
                        request, StoreQueries::dueRepayments, CommandGateway::position, row -> row))
            .iterator();
    int attempts = 0;
    while (attempts < max
        && !isStopped.getAsBoolean()
        && !Thread.currentThread().isInterrupted()
        && open.hasNext()) {
      RepaymentRow row = open.next();
      if (RefundAttempts.isReady(EntryEncoding.refund(row), gateway.now())) {
        attempts += sendNext(OrderId.of(row.orderId())) ? 1 : 0;
      }
    }
    return attempts;
  }

  /** Returns false if another sender has the order, or nothing of it is ready. */
  private boolean sendNext(OrderId order) {
    Lease lease = step(order, "lease refund", attempts -> attempts.lease(leaseTime)).orElse(null);
    if (lease == null) {
      return false;
    }
    boolean isListed;
    try {
      isListed = recordEvents(order, lease);
    } catch (Throwable e) {
      fail(order, lease, e, (attempts, error) -> attempts.listingFailed(lease, error));
      return true;
    }
    step(order, "begin refund", attempts -> attempts.begin(lease, isListed, keyLifetime, leaseTime))
        .ifPresent(attempt -> send(order, attempt));
    return true;
  }

  /** Returns whether the provider has listed the events of all payments. */
  private boolean recordEvents(OrderId order, Lease lease) throws Exception {
    boolean isListed = true;
    for (String paymentId : lease.paymentIds()) {
      Optional<List<PaymentEvent>> events = handler.events(paymentId);
      isListed &= events.isPresent();
      events.orElse(List.of()).forEach(event -> payments.record(order, event).orElseThrow());
    }
    return isListed;
  }

  private void send(OrderId order, Attempt attempt) {
    RefundRequest request = attempt.request();
    try {
      PaymentEvent refunded =
          PaymentEvent.refunded(request.paymentId(), handler.refund(request), request.amount());
      payments.record(order, refunded.withRefundKey(request.key())).orElseThrow();
      onSent.run();
    } catch (Throwable e) {
      Lease lease = attempt.lease();
      fail(order, lease, e, (attempts, error) -> attempts.requestFailed(lease, error));
    }
  }

  private void fail(
      OrderId order, Lease lease, Throwable failure, BiConsumer<RefundAttempts, String> record) {
    onFailure.accept(failure);
    if (failure instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    LOGGER.log(
        Level.WARNING,
        "refund " + lease.refundId() + " of order " + order + " is still pending",
        failure);
    String error = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    step(
        order,
        "refund attempt failed",
        attempts -> {
          record.accept(attempts, error);
          return lease;
        });
  }

  private <T> T step(OrderId order, String kind, Function<RefundAttempts, T> change) {
    return calls
        .run(
            order,
            OrderOperation.onLedger(
                kind, null, update -> update.accept(change.apply(update.order().refundAttempts()))))
        .orElseThrow();
  }
}
