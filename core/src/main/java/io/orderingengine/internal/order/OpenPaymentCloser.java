package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.internal.isolation.Watchdog;
import io.orderingengine.internal.order.model.GracePeriod;
import io.orderingengine.internal.order.model.OpenPayments;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.support.WorkItem;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One maintenance run that calls the provider to close the open payments that are due. The rules
 * are in {@link OpenPayments}. Each step is a separate command, so no transaction is open while the
 * provider is called.
 *
 * <p>The run's thread leases each payment, and a new thread calls the closer. The run stops waiting
 * for a call that outlasts its lease. A late answer is still recorded, like a late webhook.
 */
final class OpenPaymentCloser {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.payments");
  private static final int BATCH = 1_000;
  private static final int THREADS = 10;

  /**
   * The number of failures that ends a run, because the provider is probably down or rate limiting.
   */
  private static final int MAX_FAILURES = 50;

  // Beyond these numbers of hanging calls, a check fails without a call.
  private static final int MAX_HANGING_PER_PAYMENT = 2;
  private static final int MAX_HANGING = 100;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** How long a slow call delays the search for payments that have become due meanwhile. */
  private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(10);

  private final OrderGateway calls;
  private final PaymentCloser closer;
  private final GracePeriod grace;
  private final Watchdog watchdog;
  private final Suspects suspects;
  private final Supervisor supervisor;
  private final IsolatedRun run;
  private final AtomicInteger failures = new AtomicInteger();
  private final Set<Thread> awaited = ConcurrentHashMap.newKeySet();
  private final Semaphore finished = new Semaphore(0);

  OpenPaymentCloser(
      OrderGateway calls,
      PaymentCloser closer,
      GracePeriod grace,
      Watchdog watchdog,
      Suspects suspects,
      Supervisor supervisor) {
    this.calls = calls;
    this.closer = closer;
    this.grace = grace;
    this.watchdog = watchdog;
    this.suspects = suspects;
    this.supervisor = supervisor;
    run = suspects.begin(supervisor.until(this::mustEnd));
  }

  private boolean mustEnd() {
    return failures.get() >= MAX_FAILURES || Thread.currentThread().isInterrupted();
  }

  /**
   * Closes one batch of open payments, and returns whether more payments could be due for closing.
   */
  boolean run() {
    Deadline lastSearch = Deadline.after(GracePeriod.LEASE);
    try {
      boolean hasMore = startDueChecks();
      run.finish();
      while (!awaitAtMost(0, SEARCH_INTERVAL)) {
        if (!lastSearch.isExpired() && !run.isOver()) {
          hasMore = startDueChecks();
        }
      }
      watchdog.check().forEach(supervisor.onFailure());
      return hasMore && !run.isOver();
    } finally {
      if (Thread.currentThread().isInterrupted()) {
        awaited.forEach(Thread::interrupt);
      }
    }
  }

  /** Returns whether the search has reached its limit. */
  private boolean startDueChecks() {
    CommandGateway gateway = calls.gateway();
    int limit = BATCH + suspects.size();
    List<OpenPaymentRow> due =
        gateway.reader().read(queries -> queries.dueOpenPayments(gateway.reader().now(), limit));
    for (OpenPaymentRow row : due) {
      if (!run.isSetAside(WorkItem.order(row.orderId()))) {
        run.process(WorkItem.order(row.orderId()), () -> startCheck(row));
      }
    }
    return due.size() == limit;
  }

  private void startCheck(OpenPaymentRow row) {
    if (awaitAtMost(THREADS - 1, GracePeriod.LEASE.multipliedBy(2)) && !run.isOver()) {
      calls
          .run(OrderId.of(row.orderId()), PaymentOperations.beginCheck(row.reference(), grace))
          .orElseThrow()
          .ifPresent(this::start);
    }
  }

  private void start(OpenPayments.Check check) {
    var thread = new Thread(() -> tryToClose(check), "ordering-engine-payment-closer");
    thread.setDaemon(true);
    awaited.add(thread);
    try {
      thread.start();
    } catch (RuntimeException | Error noThread) {
      awaited.remove(thread);
      throw noThread;
    }
  }

  /**
   * Waits until few calls are within their lease, or for an interrupt. Returns false on timeout.
   */
  private boolean awaitAtMost(int running, Duration timeout) {
    Deadline deadline = Deadline.after(timeout);
    try {
      while (awaited.size() > running) {
        if (deadline.isExpired()) {
          return false;
        } else if (!finished.tryAcquire(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
          awaited.removeIf(watchdog::isOverdue);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  private void tryToClose(OpenPayments.Check check) {
    try {
      close(check);
    } catch (Throwable failure) {
      supervisor.onFailure().accept(failure);
      Level level = failures.getAndIncrement() == 0 ? Level.WARNING : Level.DEBUG;
      LOGGER.log(level, item(check.request()) + " is still open", failure);
    } finally {
      awaited.remove(Thread.currentThread());
      finished.release();
    }
  }

  private static WorkItem item(CloseRequest request) {
    return new WorkItem("payment " + request.paymentId() + " of order", request.orderId());
  }

  private void close(OpenPayments.Check check) throws Exception {
    OrderId order = check.request().orderId();
    CloseResult result;
    try {
      result = Objects.requireNonNull(ask(check.request()), "the payment closer returned null");
      result.events().forEach(event -> calls.record(order, event).orElseThrow());
    } catch (Exception | Error failure) {
      change(order, PaymentOperations.failCheck(check, grace));
      throw failure;
    }
    Duration wait = result.checkAgainAfter();
    if (wait == null) {
      change(order, PaymentOperations.close(check.request().paymentId()));
    } else {
      change(order, PaymentOperations.keepOpen(check, wait, grace));
    }
  }

  private CloseResult ask(CloseRequest request) throws Exception {
    WorkItem item = item(request);
    if (watchdog.callsFor(item) >= MAX_HANGING_PER_PAYMENT
        || watchdog.check().size() >= MAX_HANGING) {
      throw item.attachTo(
          new TimeoutException(
              item + " was not checked, because earlier calls of the closer hang"));
    }
    return watchdog.call("payment closer", item, GracePeriod.LEASE, () -> closer.close(request));
  }

  private void change(OrderId order, OrderOperation<Order> operation) {
    var unused = calls.run(order, operation).orElseThrow();
  }
}
