package io.orderingengine.internal.command.order;

import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;

/** Whether an engine tracks provider refunds, or leaves sending them to the application. */
public enum RefundTracking {
  /** On by an explicit setting. The deprecated {@code toReturn()} amounts keep their values. */
  ON,
  OFF,
  /** On because the engine has a refund handler. The {@code toReturn()} amounts are zero. */
  FOR_HANDLER,
  /** On if the shop has the setting. The {@code toReturn()} amounts are zero from then on. */
  AS_STORED;

  /** Returns the row that turns tracking on for the shop. */
  public static SettingRow setting(Instant now) {
    return new SettingRow(SettingRow.REFUND_TRACKING, "refund tracking", now);
  }

  /** Returns whether this engine tracks refunds whatever the shop has stored. */
  public boolean isAlwaysOn() {
    return this == ON || this == FOR_HANDLER;
  }

  /** Returns since when this engine must report no money to send, or {@link Instant#MAX}. */
  public Instant hiddenSince(StoreQueries queries) {
    if (this == FOR_HANDLER) {
      return Instant.MIN;
    }
    SettingRow setting =
        this == AS_STORED ? queries.find(Table.SETTINGS, SettingRow.REFUND_TRACKING) : null;
    return setting == null ? Instant.MAX : setting.createdAt();
  }
}
