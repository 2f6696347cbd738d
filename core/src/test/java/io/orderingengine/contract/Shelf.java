package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The physical units of one option, and what the engine promises about them. Not thread-safe.
 *
 * <p>The "last count" is the newest count that has arrived. The promises hold after every command:
 *
 * <ol>
 *   <li>No more is for sale than the units that no order needs. The only exceptions are unnoticed
 *       losses since the last count, and shipments recorded by mistake that the last count saw and
 *       that are not voided yet.
 *   <li>The stock on hand equals the shelf, apart from the unnoticed losses and finds and the
 *       unvoided mistakes since the last count.
 *   <li>A write-off since the last count weakens the second promise by its quantity, if the engine
 *       cannot tell whether the units were missing or were thrown away. The first promise stays.
 * </ol>
 */
final class Shelf {
  /** The units that the shelf held at a time. */
  record Count(Shelf shelf, long units, Instant at) {}

  private record Units(long units, Instant at) {}

  final ProductOptionId option;
  final long price;
  private final List<ShelfOrder.Line> lines = new ArrayList<>();
  private final List<Units> unnoticed = new ArrayList<>();
  private final List<Units> doubtfulWriteOffs = new ArrayList<>();
  private final List<Units> writeOffsOfMissingUnits = new ArrayList<>();
  private long units;
  private Instant lastCount = Instant.MIN;

  Shelf(ProductOptionId option, long price, long units) {
    this.option = option;
    this.price = price;
    this.units = units;
  }

  long units() {
    return units;
  }

  void add(ShelfOrder.Line line) {
    lines.add(line);
  }

  /** Adds or removes units with the engine's knowledge. */
  void move(long difference) {
    units += difference;
  }

  void moveUnnoticed(long difference, Instant at) {
    units += difference;
    unnoticed.add(new Units(difference, at));
  }

  /** Writes off reserved units: first any that are missing, then units that are thrown away. */
  void writeOff(long quantity, Instant at) {
    long missing = Math.min(quantity, Math.max(0, -free()));
    if (!unnoticed.isEmpty() || !doubtfulWriteOffs.isEmpty() || mistakesBefore(Instant.MAX) > 0) {
      doubtfulWriteOffs.add(new Units(quantity, at));
    } else if (missing > 0) {
      writeOffsOfMissingUnits.add(new Units(quantity, at));
    }
    units -= quantity - missing;
  }

  void arrived(Count count) {
    if (count.at().isAfter(lastCount)) {
      lastCount = count.at();
      doubtfulWriteOffs.addAll(writeOffsOfMissingUnits);
      writeOffsOfMissingUnits.clear();
      doubtfulWriteOffs.removeIf(each -> each.at().isBefore(lastCount));
      unnoticed.removeIf(each -> each.at().isBefore(lastCount));
    }
  }

  void assertPromises(StockLevel level) {
    long losses = unnoticed.stream().mapToLong(each -> Math.max(0, -each.units())).sum();
    long seenMistakes = mistakesBefore(lastCount);
    assertThat(level.available())
        .as("for sale, with %s on the shelf: %s", units, level)
        .isBetween(0L, Math.max(0, free() + losses + seenMistakes));
    long books = units - sum(unnoticed) - (mistakesBefore(Instant.MAX) - seenMistakes);
    long doubt = sum(doubtfulWriteOffs);
    assertThat(level.onHand())
        .as("on hand, with %s on the shelf: %s", units, level)
        .isBetween(books - doubt, books + doubt);
    assertThat(level.reserved()).as("reserved").isEqualTo(reserved());
    assertThat(level.available() - level.shortage()).isEqualTo(level.onHand() - reserved());
    assertThat(Math.min(level.available(), level.shortage())).as("sale in a shortage").isZero();
  }

  /** Returns the units that no order needs; negative if some are missing. */
  private long free() {
    return units - reserved() - mistakesBefore(Instant.MAX);
  }

  private long reserved() {
    return lines.stream().mapToLong(ShelfOrder.Line::toShip).sum();
  }

  private long mistakesBefore(Instant time) {
    return lines.stream().mapToLong(line -> line.mistakesBefore(time)).sum();
  }

  private static long sum(List<Units> all) {
    return all.stream().mapToLong(Units::units).sum();
  }
}
