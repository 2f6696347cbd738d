package io.orderingengine.internal.order.model;

import io.orderingengine.order.NewShipment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An order's shipments, including voided ones.
 *
 * @param lines the lines of all shipments. A change keeps their positions, and appends new lines
 */
public record Shipments(List<ShipmentLine> lines) {

  /** Returns the units of a shipment by option id, in ascending order. */
  public static Map<Long, Long> byOption(NewShipment shipment) {
    Map<Long, Long> units = new TreeMap<>();
    shipment
        .items()
        .forEach(item -> units.merge(item.optionId().value(), item.quantity(), Long::sum));
    return units;
  }

  /**
   * Returns a new shipment with these units per option, taken from the first lines that have some.
   */
  static List<ShipmentLine> pack(
      Goods goods, Map<Long, Long> wanted, @Nullable String reference, Instant now) {
    Map<Long, Long> rest = new HashMap<>(wanted);
    List<ShipmentLine> parcel = new ArrayList<>();
    for (Line line : goods.lines()) {
      long units = Math.min(rest.getOrDefault(line.optionId(), 0L), line.units().toShip());
      if (units > 0) {
        rest.merge(line.optionId(), -units, Long::sum);
        parcel.add(
            new ShipmentLine(
                ShipmentLine.UNNUMBERED, line.id(), line.optionId(), units, reference, now, null));
      }
    }
    return parcel;
  }

  boolean contains(long shipmentId) {
    return lines.stream().anyMatch(line -> line.shipmentId() == shipmentId);
  }

  List<ShipmentLine> unvoided(long shipmentId) {
    return unvoided().filter(line -> line.shipmentId() == shipmentId).toList();
  }

  private Stream<ShipmentLine> unvoided() {
    return lines.stream().filter(line -> line.voidedAt() == null);
  }

  /** Returns the time of the earliest shipment that was not voided. */
  Optional<Instant> firstShippedAt() {
    return unvoided().map(ShipmentLine::shippedAt).min(Comparator.naturalOrder());
  }

  /** Counts the shipments that were not voided. */
  long count() {
    return unvoided().map(ShipmentLine::shipmentId).distinct().count();
  }

  Shipments plus(List<ShipmentLine> parcel) {
    return new Shipments(Stream.concat(lines.stream(), parcel.stream()).toList());
  }

  Shipments voiding(long shipmentId, Instant now) {
    return changing(
        shipmentId,
        line -> line.with(line.reference(), Objects.requireNonNullElse(line.voidedAt(), now)));
  }

  Shipments withReference(long shipmentId, @Nullable String reference) {
    return changing(shipmentId, line -> line.with(reference, line.voidedAt()));
  }

  private Shipments changing(long shipmentId, UnaryOperator<ShipmentLine> change) {
    return new Shipments(
        lines.stream()
            .map(line -> line.shipmentId() == shipmentId ? change.apply(line) : line)
            .toList());
  }
}
