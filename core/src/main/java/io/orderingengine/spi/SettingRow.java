package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of {@code setting}: a feature that is enabled for the whole shop. The setting applies to
 * every engine that uses the store.
 *
 * @param id the feature's id, such as {@link #INCOMING_STOCK}. Stored data can have rows 1 and 2,
 *     which nothing reads
 * @param name a human-readable name of the feature
 * @param createdAt when the feature was turned on
 */
public record SettingRow(long id, String name, Instant createdAt) implements Row {
  /** The id of the row that exists once the shop has an {@link IncomingStockRow}. */
  public static final long INCOMING_STOCK = 3;

  /**
   * The id of the first row that switches events or best sellers on or off. Later switches have
   * consecutive ids, and the latest one applies. The name says what a row does, as in "events on".
   */
  public static final long FIRST_SWITCH = 1_000;
}
