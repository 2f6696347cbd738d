package io.orderingengine.benchmarks.checkout;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.Delivery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The engine, called as a host calls it.
 *
 * @param relays more engines, which deliver its events as fast as they can
 */
record EngineArm(OrderingEngine engine, List<OrderingEngine> relays) implements Arm {
  private static final int RELAYS = 3;
  private static final Delivery DELIVERY = Delivery.to(event -> {});

  /** Opens an arm on a store, and its relays on another one with the same rows. */
  static EngineArm of(ArmKind kind, Supplier<OrderingStore> stores) {
    OrderingEngine engine =
        OrderingEngine.builder().store(stores.get()).events(kind != ArmKind.SILENT).build();
    if (kind != ArmKind.RELAYED) {
      return new EngineArm(engine, List.of());
    }
    OrderingStore store = stores.get();
    List<OrderingEngine> relays =
        Stream.generate(() -> OrderingEngine.builder().store(store).eventDelivery(DELIVERY).build())
            .limit(RELAYS)
            .toList();
    relays.forEach(relay -> relay.maintenance().start(MaintenanceTask.EVENTS));
    return new EngineArm(engine, relays);
  }

  @Override
  public long checkout(Cart cart) {
    Checkout checkout =
        Checkout.by(UserId.of(cart.user()))
            .coupon(IssuedCouponId.of(cart.coupon()))
            .expectPayment(Money.of(Math.max(0, cart.total() - InitialRows.DISCOUNT)))
            .items(cart.lines().stream().map(EngineArm::item).toList());
    return engine.orders().checkout(checkout, cart.key()).orElseThrow().id().value();
  }

  private static CheckoutItem item(Cart.Line line) {
    return new CheckoutItem(ProductOptionId.of(line.sku()), line.quantity());
  }

  @Override
  public void show(Cart cart) {
    boolean found =
        engine.coupons().findIssued(IssuedCouponId.of(cart.coupon())).isPresent()
            && cart.lines().stream().allMatch(this::exists);
    RefusedException.unless(found, "no such coupon or SKU");
  }

  private boolean exists(Cart.Line line) {
    return engine.catalog().findOption(ProductOptionId.of(line.sku())).isPresent();
  }

  /** Returns when the relays have delivered all events. */
  @Override
  public void close() {
    engine.close();
    for (OrderingEngine relay : relays) {
      while (relay.events().waiting().count() > 0) {
        relay.maintenance().runOnce(MaintenanceTask.EVENTS).orElseThrow();
      }
      relay.close();
    }
  }
}
