package io.orderingengine.internal;

import io.orderingengine.internal.command.order.RefundTrackingMode;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import org.jspecify.annotations.Nullable;

/**
 * Whether an engine tracks provider refunds: by its own setting, because it has a refund handler,
 * or because the shop does. Thread-safe.
 */
public final class ShopTracking {
  private final CommandGateway gateway;
  private final Runnable turnOnForShop;
  private volatile RefundTrackingMode mode;

  /** Whether the shop is known to have the setting. */
  private volatile boolean isStored;

  /**
   * Creates the tracking of an engine.
   *
   * @param setting the builder's {@code repayments} setting, or null
   */
  public ShopTracking(CommandGateway gateway, @Nullable Boolean setting, Runnable turnOnForShop) {
    this.gateway = gateway;
    this.turnOnForShop = turnOnForShop;
    mode =
        setting == null
            ? RefundTrackingMode.AS_STORED
            : setting ? RefundTrackingMode.ON : RefundTrackingMode.OFF;
  }

  public RefundTrackingMode mode() {
    return mode;
  }

  /** Tracks refunds from now on, unless the engine has an explicit setting. */
  public void onRefundHandler() {
    if (mode == RefundTrackingMode.AS_STORED) {
      mode = RefundTrackingMode.FOR_HANDLER;
      turnOnForShop.run();
    }
  }

  /** Returns whether refunds are tracked, or will be from the shop's first payment on. */
  boolean isOn() {
    if (mode != RefundTrackingMode.AS_STORED || isStored) {
      return mode != RefundTrackingMode.OFF;
    }
    // The first payment commits together with the setting, so the setting is read second.
    boolean hasPayments =
        !gateway.read(queries -> queries.chunk(Table.OUTSIDE_PAYMENTS, 0, 1)).isEmpty();
    return isStored() || !hasPayments;
  }

  private boolean isStored() {
    isStored =
        isStored
            || gateway
                .find(
                    queries -> queries.find(Table.SETTINGS, SettingRow.REFUND_TRACKING), row -> row)
                .isPresent();
    return isStored;
  }

  void requireOn() {
    if (mode == RefundTrackingMode.OFF) {
      throw new IllegalStateException(
          "this engine was built with repayments(false), so it tracks no refunds: remove that setting");
    }
    if (!isOn()) {
      throw new IllegalStateException(
          "this shop has provider payments whose refunds the engine has not tracked. Stop sending"
              + " toReturn() amounts yourself, if you do. Then register a refund handler, or build an"
              + " engine with repayments(true) once: earlier refunds count as sent from then on");
    }
  }

  /** Stores the setting for the shop, also if an earlier attempt to do so has failed. */
  void start() {
    requireOn();
    if (!isStored()) {
      turnOnForShop.run();
    }
  }
}
