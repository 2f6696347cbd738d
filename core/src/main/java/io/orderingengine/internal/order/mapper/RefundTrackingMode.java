package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;

/** Whether an engine tracks provider refunds, or leaves sending them to the application. */
public enum RefundTrackingMode {
  /**
   * Tracking is enabled explicitly. The deprecated {@code toReturn()} methods still return the
   * amounts to refund.
   */
  ON,
  OFF,
  /**
   * Tracking is enabled because the engine has a refund handler. The deprecated {@code toReturn()}
   * methods return zero.
   */
  FOR_HANDLER,
  /**
   * Tracking is enabled if the shop has a stored refund tracking setting. The deprecated {@code
   * toReturn()} methods return zero once that setting exists.
   */
  AS_STORED;

  /** Returns the row that turns tracking on for the shop. */
  public static SettingRow setting(Instant now) {
    return new SettingRow(SettingRow.REFUND_TRACKING, "refund tracking", now);
  }

  /** Returns whether the engine tracks refunds regardless of the shop's stored setting. */
  public boolean isAlwaysOn() {
    return this == ON || this == FOR_HANDLER;
  }

  /**
   * Returns the time from which the deprecated {@code toReturn()} amounts are replaced by zero, or
   * {@link Instant#MAX} if the amounts are never replaced.
   */
  public Instant hiddenSince(StoreQueries queries) {
    if (this == FOR_HANDLER) {
      return Instant.MIN;
    }
    SettingRow setting =
        this == AS_STORED ? queries.find(Table.SETTINGS, SettingRow.REFUND_TRACKING) : null;
    return setting == null ? Instant.MAX : setting.createdAt();
  }
}
