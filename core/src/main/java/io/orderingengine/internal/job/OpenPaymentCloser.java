package io.orderingengine.internal.job;

import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.internal.command.order.PaymentOperations;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.gateway.OrderGateway;
import io.orderingengine.internal.order.model.GracePeriod;
import io.orderingengine.internal.order.model.OpenPayments;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.spi.OpenPaymentRow;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One maintenance run that calls the provider to close the open payments that are due. The rules
 * are in {@link OpenPayments}. Each step is a separate command, so no transaction is open while the
 * provider is called.
 */
final class OpenPaymentCloser {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.payments");
  private static final int BATCH = 1_000;
  private static final int THREADS = 10;

  /**
   * The number of failures that ends a run, because the provider is probably down or rate limiting.
   */
  private static final int MAX_FAILURES = 50;

  private final OrderGateway calls;
  private final PaymentCloser closer;
  private final GracePeriod grace;
  private final BooleanSupplier isStopped;
  private final Consumer<Throwable> onFailure;
  private final AtomicInteger failures = new AtomicInteger();

  OpenPaymentCloser(
      OrderGateway calls,
      PaymentCloser closer,
      GracePeriod grace,
      BooleanSupplier isStopped,
      Consumer<Throwable> onFailure) {

    this.closer = closer;
    this.grace = grace;
    this.isStopped = isStopped;
    this.onFailure = onFailure;
    this.calls = calls;
  }

  /**
   * Closes one batch of open payments, and returns whether more payments could be due for closing.
   */
  boolean run() {
    CommandGateway gateway = calls.gateway();
    List<OpenPaymentRow> due =
        gateway.read(queries -> queries.dueOpenPayments(gateway.now(), BATCH));
    if (due.isEmpty()) {
      return false;
    }
    ExecutorService threads = Executors.newFixedThreadPool(THREADS, OpenPaymentCloser::daemon);
    try {
      threads.invokeAll(
          due.stream().map(row -> Executors.callable(() -> tryToClose(row))).toList());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      threads.shutdownNow();
    }
    return due.size() == BATCH && failures.get() < MAX_FAILURES;
  }

  private static Thread daemon(Runnable task) {
    var thread = new Thread(task, "ordering-engine-payment-closer");
    thread.setDaemon(true);
    return thread;
  }

  private void tryToClose(OpenPaymentRow row) {
    try {
      if (!isStopped.getAsBoolean() && failures.get() < MAX_FAILURES) {
        close(OrderId.of(row.orderId()), row.reference());
      }
    } catch (Throwable failure) {
      onFailure.accept(failure);
      Level level = failures.getAndIncrement() == 0 ? Level.WARNING : Level.DEBUG;
      LOGGER.log(
          level,
          "payment " + row.reference() + " of order " + row.orderId() + " is still open",
          failure);
    }
  }

  private void close(OrderId order, String paymentId) throws Exception {
    OpenPayments.Check check =
        calls.run(order, PaymentOperations.beginCheck(paymentId, grace)).orElseThrow().orElse(null);
    if (check == null) {
      return;
    }
    CloseResult result;
    try {
      result =
          Objects.requireNonNull(closer.close(check.request()), "the payment closer returned null");
      result.events().forEach(event -> calls.record(order, event).orElseThrow());
    } catch (Exception | Error failure) {
      change(order, PaymentOperations.failCheck(check, grace));
      throw failure;
    }
    Duration wait = result.checkAgainAfter();
    if (wait == null) {
      change(order, PaymentOperations.close(paymentId));
    } else {
      change(order, PaymentOperations.keepOpen(check, wait, grace));
    }
  }

  private void change(OrderId order, OrderOperation<Order> operation) {
    var unused = calls.run(order, operation).orElseThrow();
  }
}
