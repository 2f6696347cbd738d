package io.orderingengine.contract.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A model of the physical units of one product option, with the invariants that the engine's stock
 * level must satisfy. Not thread-safe.
 *
 * <p>The "last count" is the most recent stock count that the engine has received. A "false
 * shipment" was recorded by mistake and has not been voided, so its units are still on the shelf.
 * These invariants hold after every command:
 *
 * <ol>
 *   <li>The available stock does not exceed the unreserved units on the shelf. The only allowed
 *       excess comes from unrecorded losses after the last count, and from false shipments before
 *       that count.
 *   <li>The stock on hand equals the units on the shelf. The only allowed differences come from
 *       unrecorded losses, unrecorded finds and false shipments after the last count.
 * </ol>
 *
 * <p>The engine cannot always determine whether written-off units were already missing or were
 * discarded. After such a write-off, the stock on hand may be off by the written-off quantity until
 * the next count. The first invariant still holds.
 */
public final class ShelfModel {
  /** A stock count: the number of units that were on the shelf at a given time. */
  record Count(ShelfModel shelf, long units, Instant at) {}

  private record Units(long units, Instant at) {}

  public final ProductOptionId option;
  final long price;
  private final List<WarehouseOrderModel.Line> lines = new ArrayList<>();
  private final List<Units> unrecorded = new ArrayList<>();
  private final List<Units> ambiguousWriteOffs = new ArrayList<>();
  private final List<Units> writeOffsOfMissingUnits = new ArrayList<>();
  private long units;
  private Instant lastCount = Instant.MIN;

  ShelfModel(ProductOptionId option, long price, long units) {
    this.option = option;
    this.price = price;
    this.units = units;
  }

  public long units() {
    return units;
  }

  public void add(WarehouseOrderModel.Line line) {
    lines.add(line);
  }

  /** Adds or removes physical units, for a change that is also recorded in the engine. */
  public void move(long difference) {
    units += difference;
  }

  void moveUnrecorded(long difference, Instant at) {
    units += difference;
    unrecorded.add(new Units(difference, at));
  }

  /**
   * Writes off reserved units. Units that are already missing are written off first, and the rest
   * are removed from the shelf.
   */
  public void writeOff(long quantity, Instant at) {
    long missing = Math.min(quantity, Math.max(0, -free()));
    if (!unrecorded.isEmpty() || !ambiguousWriteOffs.isEmpty() || mistakesBefore(Instant.MAX) > 0) {
      ambiguousWriteOffs.add(new Units(quantity, at));
    } else if (missing > 0) {
      writeOffsOfMissingUnits.add(new Units(quantity, at));
    }
    units -= quantity - missing;
  }

  void arrived(Count count) {
    if (count.at().isAfter(lastCount)) {
      lastCount = count.at();
      ambiguousWriteOffs.addAll(writeOffsOfMissingUnits);
      writeOffsOfMissingUnits.clear();
      ambiguousWriteOffs.removeIf(each -> each.at().isBefore(lastCount));
      unrecorded.removeIf(each -> each.at().isBefore(lastCount));
    }
  }

  void assertInvariants(StockLevel level) {
    long losses = unrecorded.stream().mapToLong(each -> Math.max(0, -each.units())).sum();
    long seenMistakes = mistakesBefore(lastCount);
    assertThat(level.available())
        .as("for sale, with %s on the shelf: %s", units, level)
        .isBetween(0L, Math.max(0, free() + losses + seenMistakes));
    long expected = units - sum(unrecorded) - (mistakesBefore(Instant.MAX) - seenMistakes);
    long tolerance = sum(ambiguousWriteOffs);
    assertThat(level.onHand())
        .as("on hand, with %s on the shelf: %s", units, level)
        .isBetween(expected - tolerance, expected + tolerance);
    assertThat(level.reserved()).as("reserved").isEqualTo(reserved());
    assertThat(level.available() - level.shortage()).isEqualTo(level.onHand() - reserved());
    assertThat(Math.min(level.available(), level.shortage())).as("sale in a shortage").isZero();
  }

  /**
   * Returns the number of units on the shelf that no order needs, or a negative number if there is
   * a shortage.
   */
  private long free() {
    return units - reserved() - mistakesBefore(Instant.MAX);
  }

  private long reserved() {
    return lines.stream().mapToLong(WarehouseOrderModel.Line::toShip).sum();
  }

  private long mistakesBefore(Instant time) {
    return lines.stream().mapToLong(line -> line.mistakesBefore(time)).sum();
  }

  private static long sum(List<Units> all) {
    return all.stream().mapToLong(Units::units).sum();
  }
}
