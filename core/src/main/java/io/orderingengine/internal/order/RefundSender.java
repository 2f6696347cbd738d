package io.orderingengine.internal.order;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.internal.isolation.Watchdog;
import io.orderingengine.internal.order.ledger.FailedAttemptRecorder;
import io.orderingengine.internal.order.ledger.RefundScheduler;
import io.orderingengine.internal.order.ledger.RefundScheduler.Attempt;
import io.orderingengine.internal.order.ledger.RefundScheduler.Lease;
import io.orderingengine.internal.order.mapper.LedgerEntryEncoding;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Require;
import io.orderingengine.support.WorkItem;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One maintenance run that sends pending refunds through a {@link RefundHandler}. The rules are in
 * {@link RefundScheduler}. Each step is a separate command, so no transaction is open while the
 * provider is called.
 */
final class RefundSender {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.payments");
  private static final Duration SHORTEST_LEASE = Duration.ofMillis(1);
  private static final Duration LONGEST_LEASE = Duration.ofDays(1);
  private static final int PAGE = 100;

  private final OrderGateway calls;
  private final RefundHandler handler;
  private final Watchdog watchdog;
  private final Runnable onSent;
  private final Supervisor supervisor;
  private final Duration leaseTime;
  private final Duration keyLifetime;
  private final boolean sendsTransfers;
  private int attempts;

  RefundSender(
      OrderGateway calls,
      RefundHandler handler,
      Watchdog watchdog,
      Runnable onSent,
      Supervisor supervisor) {
    this.calls = calls;
    this.handler = handler;
    this.watchdog = watchdog;
    this.onSent = onSent;
    this.supervisor = supervisor;
    leaseTime = Require.within(SHORTEST_LEASE, LONGEST_LEASE, "lease", handler.lease());
    keyLifetime = Require.present("keyLifetime", handler.keyLifetime());
    sendsTransfers = handler.sendsTransfers();
  }

  /**
   * Sends pending refunds. A stop request or an interrupt ends the run after the current attempt.
   *
   * @return the number of attempts, without those in which the store failed
   */
  int send(int max, Suspects suspects) {
    CommandGateway gateway = calls.gateway();
    Iterator<RepaymentRow> open =
        Page.stream(
                PageRequest.oldestFirst(PAGE),
                request ->
                    gateway
                        .reader()
                        .page(
                            request,
                            StoreQueries::dueRepayments,
                            QueryGateway::position,
                            row -> row))
            .iterator();
    IsolatedRun run =
        suspects.begin(
            supervisor.until(() -> attempts == max || Thread.currentThread().isInterrupted()));
    while (!run.isOver() && open.hasNext()) {
      RepaymentRow row = open.next();
      WorkItem order = WorkItem.order(row.orderId());
      if (!run.isSetAside(order) && needsStep(row, run)) {
        run.process(order, () -> tryOrder(OrderId.of(row.orderId())));
      }
    }
    run.finish();
    return attempts;
  }

  private boolean needsStep(RepaymentRow row, IsolatedRun run) {
    Instant now = calls.reader().now();
    try {
      return RefundScheduler.needsStep(
          LedgerEntryEncoding.refund(row), now, leaseTime, sendsTransfers);
    } catch (DamagedRowException damaged) {
      run.fail(WorkItem.order(row.orderId()), damaged);
      return false;
    }
  }

  private void tryOrder(OrderId order) {
    try {
      attempts += sendNext(order) ? 1 : 0;
    } catch (RejectedException | NoSuchElementException failure) {
      throw DamagedRowException.ofOrder(order.value(), "its ledger cannot be read", failure);
    }
  }

  /**
   * Tries to send an order's next refund. Returns false if another sender holds the lease or no
   * refund is ready.
   */
  private boolean sendNext(OrderId order) {
    Lease lease = step(order, "lease refund", scheduler -> scheduler.lease(leaseTime)).orElse(null);
    if (lease == null) {
      return false;
    }
    Map<String, List<PaymentEvent>> listed;
    try {
      listed = recordEvents(order, lease);
    } catch (Throwable e) {
      fail(order, lease, e, (results, error) -> results.listingFailed(lease, error));
      return true;
    }
    step(order, "begin refund", scheduler -> scheduler.begin(lease, listed, keyLifetime, leaseTime))
        .ifPresent(attempt -> send(order, attempt));
    return true;
  }

  /**
   * Fetches and records the provider's events for each payment that the lease covers. Returns the
   * events of each payment that the provider could list.
   */
  private Map<String, List<PaymentEvent>> recordEvents(OrderId order, Lease lease)
      throws Exception {
    Map<String, List<PaymentEvent>> listed = new LinkedHashMap<>();
    for (String paymentId : lease.paymentIds()) {
      Optional<List<PaymentEvent>> events = events(order, paymentId);
      events.ifPresent(all -> listed.put(paymentId, all));
      for (PaymentEvent event : events.orElse(List.of())) {
        if (!lease.paymentIds().contains(event.paymentId())) {
          throw new IllegalStateException(
              "the handler listed an event of the payment %s for the payment %s"
                  .formatted(event.paymentId(), paymentId));
        }
        calls.record(order, event).orElseThrow();
      }
    }
    return listed;
  }

  private Optional<List<PaymentEvent>> events(OrderId order, String paymentId) throws Exception {
    try {
      return Objects.requireNonNull(
          watched(order, () -> handler.events(paymentId)), "the handler's events returned null");
    } catch (UnknownPaymentException notListed) {
      return Optional.empty();
    }
  }

  private <R> R watched(OrderId order, Callable<R> code) throws Exception {
    return watchdog.call("refund handler", WorkItem.order(order.value()), leaseTime, code);
  }

  private void send(OrderId order, Attempt attempt) {
    Lease lease = attempt.lease();
    try {
      complete(order, attempt, watched(order, () -> handler.refund(attempt.request())));
    } catch (UnknownPaymentException e) {
      fail(order, lease, e, (results, error) -> results.paymentUnknown(attempt, error));
    } catch (RefundRefusedException e) {
      fail(order, lease, e, (results, error) -> results.refused(attempt, error));
    } catch (Throwable e) {
      fail(order, lease, e, (results, error) -> results.failed(attempt, error));
    }
  }

  private void complete(OrderId order, Attempt attempt, String refundId) {
    RefundRequest request = attempt.request();
    Require.text("the refund id that the handler returned", refundId, Require.TEXT);
    PaymentEvent refunded =
        PaymentEvent.refunded(request.paymentId(), refundId, request.amount())
            .withRefundKey(request.key());
    String error =
        "look up the request with the key %s at the provider: the handler returned the id of another refund, %s"
            .formatted(request.key(), refundId);
    if (calls
        .run(order, PaymentOperations.completeRefund(attempt, refunded, error))
        .orElseThrow()) {
      onSent.run();
    } else {
      report(stillPending(order, attempt.lease()), new IllegalStateException(error));
    }
  }

  private void fail(
      OrderId order,
      Lease lease,
      Throwable failure,
      BiConsumer<FailedAttemptRecorder, String> record) {
    report(stillPending(order, lease), failure);
    String error = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    store(order, lease, results -> record.accept(results, error));
  }

  private void store(OrderId order, Lease lease, Consumer<FailedAttemptRecorder> record) {
    step(
        order,
        "refund attempt failed",
        scheduler -> {
          record.accept(new FailedAttemptRecorder(scheduler.ledger()));
          return lease;
        });
  }

  private static String stillPending(OrderId order, Lease lease) {
    return "refund " + lease.refundId() + " of order " + order + " is still pending";
  }

  private void report(String message, Throwable failure) {
    supervisor.onFailure().accept(failure);
    if (failure instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    LOGGER.log(Level.WARNING, message, failure);
  }

  private <T> T step(OrderId order, String kind, Function<RefundScheduler, T> change) {
    return calls
        .run(
            order,
            PaymentOperations.onLedger(
                kind,
                null,
                update -> {
                  var scheduler =
                      new RefundScheduler(order, update.order().ledger(), sendsTransfers);
                  return update.accept(change.apply(scheduler));
                }))
        .orElseThrow();
  }
}
