package io.orderingengine.internal.job;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.internal.command.order.PaymentOperations;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.gateway.OrderGateway;
import io.orderingengine.internal.order.ledger.FailedAttemptRecorder;
import io.orderingengine.internal.order.ledger.RefundScheduler;
import io.orderingengine.internal.order.ledger.RefundScheduler.Attempt;
import io.orderingengine.internal.order.ledger.RefundScheduler.Lease;
import io.orderingengine.internal.order.mapper.LedgerEntryEncoding;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Require;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One maintenance run that sends pending refunds through a {@link RefundHandler}. The rules are in
 * {@link RefundScheduler}. Each step is a separate command, so no transaction is open while the
 * provider is called.
 */
public final class RefundSender {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.payments");
  private static final Duration SHORTEST_LEASE = Duration.ofMillis(1);
  private static final Duration LONGEST_LEASE = Duration.ofDays(1);
  private static final int PAGE = 100;

  /** The number of failing orders that ends a run, because the cause is probably the store. */
  private static final int MAX_FAILING_ORDERS = 10;

  private final OrderGateway calls;
  private final Payments payments;
  private final RefundHandler handler;
  private final Runnable onSent;
  private final Consumer<Throwable> onFailure;
  private final Duration leaseTime;
  private final Duration keyLifetime;

  public RefundSender(
      OrderGateway calls,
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

  /**
   * Sends pending refunds, and returns the number of attempts. A stop request or an interrupt ends
   * the run after the current attempt.
   *
   * <p>If a step throws for one order, for example because its row is locked, the later orders are
   * served before the failure is thrown. Otherwise, every run would end at the same order.
   */
  public int send(int max, BooleanSupplier isStopped) {
    CommandGateway gateway = calls.gateway();
    Iterator<RepaymentRow> open =
        Page.stream(
                PageRequest.oldestFirst(PAGE),
                request ->
                    gateway.page(
                        request, StoreQueries::dueRepayments, CommandGateway::position, row -> row))
            .iterator();
    int attempts = 0;
    List<RuntimeException> failures = new ArrayList<>();
    while (attempts < max
        && failures.size() < MAX_FAILING_ORDERS
        && !isStopped.getAsBoolean()
        && !Thread.currentThread().isInterrupted()
        && open.hasNext()) {
      RepaymentRow row = open.next();
      try {
        if (RefundScheduler.isReady(LedgerEntryEncoding.refund(row), gateway.now())) {
          attempts += tryOrder(OrderId.of(row.orderId())) ? 1 : 0;
        }
      } catch (StoreUnavailableException | OutcomeUnknownException outage) {
        throw outage;
      } catch (RuntimeException failure) {
        failures.add(failure);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
    return attempts;
  }

  /**
   * Tries to send an order's next refund. If the order's ledger is corrupt, logs the error instead
   * of throwing it, so that the refunds of later orders are still sent.
   */
  private boolean tryOrder(OrderId order) {
    try {
      return sendNext(order);
    } catch (RejectedException | NoSuchElementException damaged) {
      report("the refunds of order " + order + " cannot be sent", damaged);
      return false;
    }
  }

  /**
   * Tries to send an order's next refund. Returns false if another sender holds the lease or no
   * refund is ready.
   */
  private boolean sendNext(OrderId order) {
    Lease lease = step(order, "lease refund", attempts -> attempts.lease(leaseTime)).orElse(null);
    if (lease == null) {
      return false;
    }
    Set<String> listed;
    try {
      listed = recordEvents(order, lease);
    } catch (Throwable e) {
      fail(order, lease, e, (results, error) -> results.listingFailed(lease, error));
      return true;
    }
    step(order, "begin refund", attempts -> attempts.begin(lease, listed, keyLifetime, leaseTime))
        .ifPresent(attempt -> send(order, attempt));
    return true;
  }

  /**
   * Fetches and records the provider's events for each payment that the lease covers. Returns the
   * ids of the payments for which the provider could list events.
   */
  private Set<String> recordEvents(OrderId order, Lease lease) throws Exception {
    Set<String> listed = new HashSet<>();
    for (String paymentId : lease.paymentIds()) {
      Optional<List<PaymentEvent>> events = events(paymentId);
      events.ifPresent(any -> listed.add(paymentId));
      for (PaymentEvent event : events.orElse(List.of())) {
        if (!lease.paymentIds().contains(event.paymentId())) {
          throw new IllegalStateException(
              "the handler listed an event of the payment %s for the payment %s"
                  .formatted(event.paymentId(), paymentId));
        }
        payments.record(order, event).orElseThrow();
      }
    }
    return listed;
  }

  private Optional<List<PaymentEvent>> events(String paymentId) throws Exception {
    try {
      return Objects.requireNonNull(
          handler.events(paymentId), "the handler's events returned null");
    } catch (UnknownPaymentException notListed) {
      return Optional.empty();
    }
  }

  private void send(OrderId order, Attempt attempt) {
    Lease lease = attempt.lease();
    try {
      complete(order, attempt, handler.refund(attempt.request()));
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
    step(
        order,
        "refund attempt failed",
        attempts -> {
          record.accept(new FailedAttemptRecorder(attempts.ledger()), error);
          return lease;
        });
  }

  private static String stillPending(OrderId order, Lease lease) {
    return "refund " + lease.refundId() + " of order " + order + " is still pending";
  }

  private void report(String message, Throwable failure) {
    onFailure.accept(failure);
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
                kind, null, update -> update.accept(change.apply(update.refundAttempts()))))
        .orElseThrow();
  }
}
