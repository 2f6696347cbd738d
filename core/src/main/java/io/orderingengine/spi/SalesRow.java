package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.STATE;

import java.time.Duration;
import java.time.Instant;

/**
 * A row of {@code sales}: the units sold per product in one period. To calculate a product's sales,
 * add up its units in all rows. The engine periodically merges the rows of a period.
 *
 * @param units pairs of product id and units, such as {@code 17:3 21:-1}, at most 255 characters
 * @param createdAt the start of the 15-minute period in which the orders were placed. Rows written
 *     by earlier versions use one-hour periods. Returned units are subtracted from the period in
 *     which the order was placed
 */
public record SalesRow(long id, String units, @Column(STATE) Instant createdAt) implements Row {
  /** The length of a period. In every time zone, a day starts on a period boundary. */
  public static final Duration PERIOD = Duration.ofMinutes(15);

  /** Returns the start of the period that contains a time. */
  public static Instant periodOf(Instant time) {
    long seconds = time.getEpochSecond();
    return Instant.ofEpochSecond(seconds - Math.floorMod(seconds, PERIOD.toSeconds()));
  }
}
