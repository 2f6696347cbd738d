package io.orderingengine.internal.command.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.catalog.StockEditor;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ShipmentNotFound;
import io.orderingengine.order.ShipmentNotVoidable;
import io.orderingengine.order.TooManyShipped;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates and voids the shipments of one order. Not thread-safe.
 *
 * <p>If a whole order is shipped without a list of items, only {@code shipped_at} is stored; see
 * {@link OrderRows#shipmentItems}. Earlier versions stored every shipment this way. Any other
 * shipment is stored as one row per item, and each order item stores its total shipped units.
 */
final class OrderShipments {
  private final OrderFacts order;
  private final List<ShipmentItemRow> lines;
  private final DecisionContext context;
  private final List<ShipmentItemRow> changed = new ArrayList<>();

  OrderShipments(OrderFacts order, List<ShipmentItemRow> lines, DecisionContext context) {
    this.order = order;
    this.lines = lines;
    this.context = context;
  }

  /** Returns the rows of the shipment that the current command has created or changed. */
  List<ShipmentItemRow> changed() {
    return changed;
  }

  /** Returns the time of the earliest shipment that was not voided, or null. */
  @Nullable Instant firstShippedAt() {
    return lines.stream()
        .filter(line -> line.voidedAt() == null)
        .map(ShipmentItemRow::createdAt)
        .min(Comparator.naturalOrder())
        .orElse(order.units().shippedAt());
  }

  /** Counts the shipments that were not voided. */
  long count() {
    return lines.stream()
        .filter(line -> line.voidedAt() == null)
        .map(ShipmentItemRow::shipmentId)
        .distinct()
        .count();
  }

  /** Ships all remaining units. */
  void shipRest() {
    if (order.rows().hasShipmentItems()) {
      add(unshippedByOption(), null);
    }
    order.units().completeShipping(context);
  }

  @Nullable Rejection ship(NewShipment shipment) {
    Map<Long, Long> left = unshippedByOption();
    Map<Long, Long> wanted = shipment.items().isEmpty() ? left : byOption(shipment);
    for (Map.Entry<Long, Long> units : wanted.entrySet()) {
      long remaining = left.getOrDefault(units.getKey(), 0L);
      if (units.getValue() > remaining) {
        return new TooManyShipped(
            OrderId.of(order.id()),
            ProductOptionId.of(units.getKey()),
            units.getValue(),
            remaining);
      }
    }
    add(wanted, shipment.reference());
    completeIfNothingRemains();
    return null;
  }

  static Map<Long, Long> byOption(NewShipment shipment) {
    Map<Long, Long> units = new TreeMap<>();
    shipment
        .items()
        .forEach(item -> units.merge(item.optionId().value(), item.quantity(), Long::sum));
    return units;
  }

  /**
   * Returns the unshipped units by option id. An imported order may have several items per option.
   */
  private Map<Long, Long> unshippedByOption() {
    Map<Long, Long> units = new HashMap<>();
    order
        .units()
        .items()
        .forEach(
            item ->
                units.merge(
                    item.productDetailId(),
                    item.unitsToShip(order.units().shippedAt()),
                    Long::sum));
    return units;
  }

  /**
   * Inserts a shipment with the given units per option. The id of its first row becomes the
   * shipment id.
   */
  private void add(Map<Long, Long> wanted, @Nullable String reference) {
    Map<Long, Long> rest = new HashMap<>(wanted);
    for (OrderItemRow item : order.units().items()) {
      long units = Math.min(rest.getOrDefault(item.productDetailId(), 0L), item.unitsToShip(null));
      if (units > 0) {
        rest.merge(item.productDetailId(), -units, Long::sum);
        long id = context.nextId();
        long shipmentId = changed.isEmpty() ? id : changed.get(0).id();
        var line =
            new ShipmentItemRow(
                id,
                shipmentId,
                order.id(),
                item.id(),
                item.productDetailId(),
                units,
                reference,
                context.now(),
                /* voidedAt= */ null);
        context.insert(Table.SHIPMENT_ITEMS, line);
        changed.add(line);
        order.units().ship(item, units, context);
      }
    }
  }

  /** Marks a partly shipped order as shipped once all its units are shipped or refunded. */
  void completeIfNothingRemains() {
    if (order.units().shippedAt() == null
        && order.units().items().stream().allMatch(item -> item.unitsToShip(null) == 0)
        && order.units().items().stream().anyMatch(item -> item.unitsShipped(null) > 0)) {
      order.units().completeShipping(context);
    }
  }

  /**
   * Voids a shipment, and returns a rejection or null. If the shipment was already voided, nothing
   * changes and {@link #changed} returns an empty list.
   */
  @Nullable Rejection voidShipment(long id) {
    OrderId orderId = OrderId.of(order.id());
    if (lines.stream().noneMatch(line -> line.shipmentId() == id)) {
      return new ShipmentNotFound(orderId, id);
    }
    List<ShipmentItemRow> voided =
        lines.stream().filter(line -> line.shipmentId() == id && line.voidedAt() == null).toList();
    if (voided.isEmpty()) {
      return null;
    }
    if (order.status() == OrderStatus.CANCELLED || voided.stream().anyMatch(this::wasReturned)) {
      return new ShipmentNotVoidable(orderId, id, order.status());
    }
    markVoided(id);
    voided.forEach(this::putBack);
    changed.addAll(voided);
    return null;
  }

  /**
   * Returns whether some of the customer's returned units must have come from this shipment line.
   * That is the case if more units of the item were returned than its other shipments contained.
   */
  private boolean wasReturned(ShipmentItemRow line) {
    OrderItemRow item = item(line);
    return item.unitsShipped(order.units().shippedAt()) - line.quantity()
        < item.unitsReturned(order.units().shippedAt());
  }

  /** Marks a shipment's rows as voided, and clears the order's {@code shipped_at}. */
  private void markVoided(long voidedId) {
    for (ShipmentItemRow line : lines) {
      boolean isVoidedNow = line.shipmentId() == voidedId && line.voidedAt() == null;
      save(line, line.reference(), isVoidedNow ? context.now() : line.voidedAt());
    }
    order.units().resumeShipping();
  }

  /**
   * Prepares the order for more units to ship. Stores the shipment that only {@code shipped_at}
   * recorded.
   */
  void reopen() {
    lines.forEach(line -> save(line, line.reference(), line.voidedAt()));
    order.units().resumeShipping();
  }

  @Nullable Rejection changeReference(long id, @Nullable String reference) {
    if (lines.stream().noneMatch(line -> line.shipmentId() == id)) {
      return new ShipmentNotFound(OrderId.of(order.id()), id);
    }
    for (ShipmentItemRow line : lines) {
      if (line.shipmentId() == id && !Objects.equals(line.reference(), reference)) {
        save(line, reference, line.voidedAt());
        changed.add(line);
      }
    }
    return null;
  }

  /** Updates a line's row, or inserts the row if only {@code shipped_at} recorded the line. */
  private void save(ShipmentItemRow line, @Nullable String reference, @Nullable Instant voidedAt) {
    var after =
        new ShipmentItemRow(
            line.id() == 0 ? context.nextId() : line.id(),
            line.shipmentId(),
            line.orderId(),
            line.orderItemId(),
            line.productDetailId(),
            line.quantity(),
            reference,
            line.createdAt(),
            voidedAt);
    if (line.id() == 0) {
      context.insert(Table.SHIPMENT_ITEMS, after);
      order.units().itemizeShipment(item(line), context);
    } else if (!after.equals(line)) {
      context.update(Table.SHIPMENT_ITEMS, line, after);
    }
  }

  private void putBack(ShipmentItemRow line) {
    order.units().ship(item(line), -line.quantity(), context);
    new StockEditor(line.productDetailId(), context)
        .reserveAgain(line.quantity(), line.createdAt());
  }

  private OrderItemRow item(ShipmentItemRow line) {
    return order.units().item(line.orderItemId());
  }
}
