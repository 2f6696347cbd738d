package io.orderingengine.internal.command.order;

import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;

/** Whether an engine tracks provider refunds, or leaves sending them to the application. */
public enum RefundTracking {
  ON,
  OFF,
  /** On if the shop has the setting. The amounts that the application would send are zero then. */
  AS_STORED;

  /** Returns the row that turns tracking on for the shop. */
  public static SettingRow setting(Instant now) {
    return new SettingRow(SettingRow.REFUND_TRACKING, "refund tracking", now);
  }

  /** Returns since when this engine must report no money to send, or {@link Instant#MAX}. */
  public Instant hiddenSince(StoreQueries queries) {
    SettingRow setting =
        this == AS_STORED ? queries.find(Table.SETTINGS, SettingRow.REFUND_TRACKING) : null;
    return setting == null ? Instant.MAX : setting.createdAt();
  }
}
