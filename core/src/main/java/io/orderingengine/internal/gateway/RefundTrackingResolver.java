package io.orderingengine.internal.gateway;

import io.orderingengine.internal.execution.MissingTables;
import io.orderingengine.internal.order.mapper.RefundTrackingMode;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether an engine tracks provider refunds. Tracking is enabled by the engine's own
 * setting, by a refund handler, or by a setting stored for the whole shop. Thread-safe.
 */
public final class RefundTrackingResolver {
  private final QueryGateway reader;
  private final Runnable enableForShop;
  private volatile RefundTrackingMode mode;

  /** Whether the shop's refund tracking setting has been found in the store. */
  private volatile boolean isStored;

  /**
   * Creates an instance.
   *
   * @param setting the builder's {@code repayments} setting, or null if it was not set
   */
  public RefundTrackingResolver(
      QueryGateway reader, @Nullable Boolean setting, Runnable enableForShop) {
    this.reader = reader;
    this.enableForShop = enableForShop;
    mode =
        setting == null
            ? RefundTrackingMode.AS_STORED
            : setting ? RefundTrackingMode.ON : RefundTrackingMode.OFF;
  }

  public RefundTrackingMode mode() {
    return mode;
  }

  /**
   * Enables tracking because a refund handler was registered, unless the engine has an explicit
   * setting.
   */
  public void onRefundHandler() {
    if (mode == RefundTrackingMode.AS_STORED) {
      mode = RefundTrackingMode.FOR_HANDLER;
      enableForShop.run();
    }
  }

  /**
   * Returns whether refunds are tracked. Unless tracking is explicitly off, also returns true for a
   * shop that has no provider payments yet, because the first provider payment will enable
   * tracking.
   */
  public boolean isOn() {
    if (mode != RefundTrackingMode.AS_STORED || isStored) {
      return mode != RefundTrackingMode.OFF;
    }
    // Read the payments before the tracking setting. The first payment and the setting are
    // committed together, so reading in the opposite order could miss the setting and then find the
    // payment.
    boolean hasPayments =
        MissingTables.hasRows(
            () -> reader.readSetting(queries -> queries.chunk(Table.OUTSIDE_PAYMENTS, 0, 1)));
    return isStored() || !hasPayments;
  }

  private boolean isStored() {
    isStored =
        isStored
            || reader.readSetting(
                queries -> queries.find(Table.SETTINGS, SettingRow.REFUND_TRACKING) != null);
    return isStored;
  }

  public void requireOn() {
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

  /**
   * Stores the shop's refund tracking setting if it is missing, for example because an earlier
   * write failed.
   */
  public void start() {
    requireOn();
    if (!isStored()) {
      enableForShop.run();
    }
  }
}
