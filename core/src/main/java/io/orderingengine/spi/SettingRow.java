package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of {@code setting}: a feature that is on for the whole shop, whichever engine runs a
 * command.
 *
 * @param id a constant of this class
 * @param name describes the feature to readers of the table
 * @param createdAt when the feature was turned on
 */
public record SettingRow(long id, String name, Instant createdAt) implements Row {
  /** The id of the row that turns on the tracking of provider refunds. */
  public static final long REFUND_TRACKING = 1;
}
