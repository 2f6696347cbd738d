package io.orderingengine.spring;

import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundHandler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Sends pending refunds through the application's handler. Thread-safe. */
final class RefundJob implements Runnable {
  /** Small, because a shutdown takes effect only between batches. */
  static final int BATCH = 5;

  /** The limit for one run. The next run does the rest. */
  private static final int MAX_BATCHES = 1_000;

  private final Payments payments;
  private final RefundHandler handler;
  private final BooleanSupplier isStopped;
  private final AtomicBoolean running = new AtomicBoolean();
  private final AtomicBoolean wanted = new AtomicBoolean();

  RefundJob(Payments payments, RefundHandler handler, BooleanSupplier isStopped) {
    this.payments = payments;
    this.handler = handler;
    this.isStopped = isStopped;
  }

  /** During another run it only asks for one more, so that a slow provider blocks one thread. */
  @Override
  public void run() {
    wanted.set(true);
    while (wanted.get() && running.compareAndSet(false, true)) {
      try {
        wanted.set(false);
        sendAll();
      } finally {
        running.set(false);
      }
    }
  }

  private void sendAll() {
    for (int i = 0; i < MAX_BATCHES && !isStopped.getAsBoolean(); i++) {
      if (payments.sendRefunds(handler, BATCH) < BATCH) {
        return;
      }
    }
  }
}
