package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;

/** A {@code setting} row that the first command of a feature inserts for the whole shop. */
public enum ShopSetting {
  /**
   * Inserted with the first payment event. Only the previous release reads it: without this row, it
   * stores each refund as sent, unless it has a refund handler.
   */
  REFUND_TRACKING(SettingRow.REFUND_TRACKING, "refund tracking"),
  /** Inserted with the first reduction or refunded fee. The previous release's audit reads it. */
  REFUND_PARTS(SettingRow.REFUND_PARTS, "refund parts"),
  /** Inserted with the first incoming units. Without it, only a shortage makes orders wait. */
  INCOMING_STOCK(SettingRow.INCOMING_STOCK, "incoming stock");

  private final long id;
  private final String label;

  ShopSetting(long id, String label) {
    this.id = id;
    this.label = label;
  }

  public long id() {
    return id;
  }

  /** Inserts the row if it is missing. The command must have read it. */
  public void store(DecisionContext context) {
    if (context.find(Table.SETTINGS, id) == null) {
      context.insert(Table.SETTINGS, new SettingRow(id, label, context.now()));
    }
  }
}
