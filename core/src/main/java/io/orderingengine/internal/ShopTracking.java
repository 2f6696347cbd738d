package io.orderingengine.internal;

import io.orderingengine.internal.command.order.RefundTracking;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;

/**
 * Decides whether an engine may use the payment ledger, which needs refund tracking. Thread-safe.
 */
public final class ShopTracking {
  private final CommandGateway gateway;
  private final RefundTracking mode;
  private final Runnable turnOn;

  /** Whether the shop is known to track refunds. */
  private volatile boolean isTracked;

  public ShopTracking(CommandGateway gateway, RefundTracking mode, Runnable turnOn) {
    this.gateway = gateway;
    this.mode = mode;
    this.turnOn = turnOn;
    isTracked = mode == RefundTracking.ON;
  }

  /** Throws unless refunds are tracked, or tracking can start because there are no payments yet. */
  void require() {
    if (mode == RefundTracking.OFF) {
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

  void start() {
    require();
    if (!isTracked) {
      turnOn.run();
    }
  }
}
