package io.orderingengine.internal.order;

import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.internal.isolation.Watchdog;
import io.orderingengine.internal.order.model.GracePeriod;
import io.orderingengine.payment.PaymentCloser;
import java.time.Duration;

/** Cancels the orders that were not paid in time. Thread-safe. */
public final class OrderExpiry {
  private final OrderGateway calls;
  private final Duration grace;
  private final Watchdog watchdog;
  private final Suspects unexpired = new Suspects("io.orderingengine.orders", "cannot expire");
  private final Suspects unchecked =
      new Suspects("io.orderingengine.payments", "cannot have its open payments closed");

  /**
   * Creates an instance.
   *
   * @param grace the length of the {@link GracePeriod}
   * @param watchdog watches the calls of any closer
   */
  public OrderExpiry(OrderGateway calls, Duration grace, Watchdog watchdog) {

    this.calls = calls;
    this.grace = grace;

    this.watchdog = watchdog;
  }

  /** Checks one batch of open payments at the provider, and returns whether more could be due. */
  public boolean closePayments(PaymentCloser closer, Supervisor supervisor) {
    var period = new GracePeriod(grace, true);
    return new OpenPaymentCloser(calls, closer, period, watchdog, unchecked, supervisor).run();
  }

  /**
   * Cancels up to {@code max} expired orders, and returns how many were cancelled.
   *
   * @param hasCloser whether the caller also {@linkplain #closePayments closes payments}
   */
  public int expire(int max, boolean hasCloser, Supervisor supervisor) {
    return new ExpiryRun(
            calls.gateway(), new GracePeriod(grace, hasCloser), max, unexpired.begin(supervisor))
        .execute();
  }
}
