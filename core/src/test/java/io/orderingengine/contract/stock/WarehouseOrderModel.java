package io.orderingengine.contract.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A model of one order in a {@link WarehouseSimulation}, which behaves as the public Javadoc
 * specifies. Not thread-safe.
 */
public final class WarehouseOrderModel {
  /** A recorded shipment. If it was recorded by mistake, its units are still on the shelf. */
  public static final class Parcel {
    public final long id;
    public final Map<Line, Long> units;
    public final @Nullable String reference;
    final Instant at;
    public final boolean isMistake;
    public @Nullable Instant voidedAt;

    public Parcel(
        long id, Map<Line, Long> units, @Nullable String reference, Instant at, boolean isMistake) {
      this.id = id;
      this.units = units;
      this.reference = reference;
      this.at = at;
      this.isMistake = isMistake;
    }
  }

  /** An item of the order. */
  public final class Line {
    public final ShelfModel shelf;
    public final long quantity;
    public long returned;
    public long neverShipped;

    Line(ShelfModel shelf, long quantity) {
      this.shelf = shelf;
      this.quantity = quantity;
    }

    public long shipped() {
      return unitsIn(parcel -> true);
    }

    long mistakesBefore(Instant time) {
      return unitsIn(parcel -> parcel.isMistake && parcel.at.isBefore(time));
    }

    public long withCustomer() {
      return unitsIn(parcel -> !parcel.isMistake) - returned;
    }

    public long toShip() {
      return finalState == null ? quantity - neverShipped - shipped() : 0;
    }

    private long unitsIn(Predicate<Parcel> wanted) {
      return validParcels().filter(wanted).mapToLong(p -> p.units.getOrDefault(this, 0L)).sum();
    }
  }

  public final OrderId id;
  public final List<Line> lines = new ArrayList<>();
  public final List<Parcel> parcels = new ArrayList<>();
  public boolean isPaid;
  public boolean isAccepted;
  private @Nullable Instant shippedAt;

  /** The final state, CANCELLED or EXPIRED, or null if the order has reached neither. */
  public @Nullable OrderState finalState;

  WarehouseOrderModel(OrderId id, Map<ShelfModel, Long> cart, boolean isPaid) {
    this.id = id;
    this.isPaid = isPaid;
    cart.forEach((shelf, quantity) -> lines.add(new Line(shelf, quantity)));
    lines.forEach(line -> line.shelf.add(line));
  }

  public Stream<Parcel> validParcels() {
    return parcels.stream().filter(parcel -> parcel.voidedAt == null);
  }

  public boolean hasShipped() {
    return validParcels().findAny().isPresent();
  }

  public boolean hasMistake() {
    return validParcels().anyMatch(parcel -> parcel.isMistake);
  }

  /** Returns the total price of the units that have not been refunded. */
  public long value() {
    return lines.stream()
        .mapToLong(line -> line.shelf.price * (line.quantity - line.returned - line.neverShipped))
        .sum();
  }

  long debited() {
    return isPaid && finalState == null ? value() : 0;
  }

  public OrderState state() {
    if (finalState != null) {
      return finalState;
    } else if (!isPaid && !isAccepted) {
      return OrderState.AWAITING_PAYMENT;
    } else if (value() == 0) {
      return OrderState.REFUNDED;
    } else if (lines.stream().anyMatch(line -> line.toShip() > 0)) {
      return OrderState.AWAITING_SHIPMENT;
    }
    return isPaid ? OrderState.SHIPPED : OrderState.SHIPPED_UNPAID;
  }

  public void updateShippedAt(Instant now) {
    boolean isComplete = hasShipped() && lines.stream().allMatch(line -> line.toShip() == 0);
    shippedAt = isComplete ? Objects.requireNonNullElse(shippedAt, now) : null;
  }

  private Shipment shipment(Parcel parcel) {
    List<ShipmentItem> items =
        lines.stream()
            .filter(parcel.units::containsKey)
            .map(line -> new ShipmentItem(line.shelf.option, parcel.units.getOrDefault(line, 0L)))
            .toList();
    return new Shipment(parcel.id, id, items, parcel.reference, parcel.at, parcel.voidedAt);
  }

  void assertMatches(Orders orders) {
    Order order = orders.find(id).orElseThrow();
    assertThat(order.state()).as("state of %s", id).isEqualTo(state());
    assertThat(order.shippedAt()).as("shippedAt of %s", id).isEqualTo(shippedAt);
    assertThat(order.items().stream().map(i -> tuple(i.shipped(), i.toShip(), i.refunded())))
        .as("shipped, to ship and refunded of %s", id)
        .isEqualTo(
            lines.stream()
                .map(l -> tuple(l.shipped(), l.toShip(), l.returned + l.neverShipped))
                .toList());
    assertThat(orders.details(id).orElseThrow().shipments())
        .isEqualTo(parcels.stream().map(this::shipment).toList());
  }
}
