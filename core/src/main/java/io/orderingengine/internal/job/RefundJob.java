package io.orderingengine.internal.job;

import io.orderingengine.internal.gateway.OrderGateway;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.internal.isolation.Watchdog;
import io.orderingengine.payment.RefundHandler;

/** Sends an engine's pending refunds, and keeps what its runs share. Thread-safe. */
public final class RefundJob {
  private final OrderGateway calls;
  private final Watchdog watchdog;
  private final Suspects suspects =
      new Suspects("io.orderingengine.payments", "cannot have its refunds sent");

  public RefundJob(OrderGateway calls, Watchdog watchdog) {
    this.calls = calls;
    this.watchdog = watchdog;
  }

  /**
   * Returns the number of attempts. If the store fails for one order, the later orders are served
   * before the failure is thrown.
   */
  public int sendOrThrow(RefundHandler handler, int max) {
    var sender = new RefundSender(calls, handler, watchdog, () -> {}, Supervisor.NONE);
    run(sender, max, /* countsFailures= */ true).throwCurableFailure();
    return sender.attempts();
  }

  /**
   * Returns the number of attempts.
   *
   * @param onSent runs after each recorded refund
   */
  public int send(RefundHandler handler, int max, Runnable onSent, Supervisor supervisor) {
    var sender = new RefundSender(calls, handler, watchdog, onSent, supervisor);
    var unused = run(sender, max, /* countsFailures= */ false);
    return sender.attempts();
  }

  private IsolatedRun run(RefundSender sender, int max, boolean countsFailures) {
    return calls
        .gateway()
        .outsideTransaction(
            "sending refunds",
            () -> {
              calls.finder().trackingResolver().start();
              return sender.send(max, countsFailures, suspects);
            });
  }
}
