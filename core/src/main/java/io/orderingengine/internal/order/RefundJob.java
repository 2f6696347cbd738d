package io.orderingengine.internal.order;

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
   * Returns the number of attempts.
   *
   * @param onSent runs after each recorded refund
   */
  public int send(RefundHandler handler, int max, Runnable onSent, Supervisor supervisor) {
    var sender = new RefundSender(calls, handler, watchdog, onSent, supervisor);
    return calls.gateway().outsideTransaction("sending refunds", () -> sender.send(max, suspects));
  }
}
