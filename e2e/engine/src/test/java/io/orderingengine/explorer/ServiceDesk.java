package io.orderingengine.explorer;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.function.Consumer;

/** Gives store credit, and exchanges units. */
record ServiceDesk(SmallShop shop) {
  void credit(Consumer<Orders> refund) {
    long owed = shop.owed();
    Money held = shop.order().heldFromProviders();
    refund.accept(shop.orders.asStoreCredit());
    shop.bill.credit += held.minus(shop.order().heldFromProviders()).amount();
    shop.require(shop.owed() == owed, "store credit changes no pending refund");
  }

  boolean canExchange(boolean isDelivered) {
    Warehouse warehouse = shop.warehouse;
    return shop.cart.getsExchangesAndCredit()
        && !warehouse.hasLosses
        && warehouse.unrecorded.isEmpty()
        && (isDelivered ? shop.clerk.hasRecordedAllParcels() : warehouse.toPack > 0);
  }

  /** Exchanges a mug for a cup, and the cup for a mug, because the warehouse tracks only mugs. */
  void exchange(boolean isDelivered) {
    NewProduct product = NewProduct.named("Cup", Money.of(900), 1);
    ProductOptionId cup = shop.engine.catalog().add(product).orElseThrow().options().get(0).id();
    ReturnedItem mug = ReturnedItem.toStock(shop.mug, 1);
    List<Object> money = money();
    if (shop.orders
        .exchange(shop.id, isDelivered ? mug.fromCustomer() : mug.neverShipped(), cup, shop.newId())
        .isAccepted()) {
      shop.mustAccept(
          shop.orders.exchange(shop.id, ReturnedItem.toStock(cup, 1), shop.mug, shop.newId()),
          "an exchange can be undone");
      if (isDelivered) {
        shop.warehouse.shelveOneUnit();
        shop.warehouse.toPack++;
        shop.clerk.delivered--;
      }
    }
    shop.require(money.equals(money()), "an exchange moves no money");
  }

  /** Exchanges a mug for a mug. A delivered mug is broken, and does not return to the shelf. */
  void replace(boolean isDelivered) {
    ReturnedItem mug =
        isDelivered
            ? ReturnedItem.discarded(shop.mug, 1).fromCustomer()
            : ReturnedItem.toStock(shop.mug, 1).neverShipped();
    List<Object> money = money();
    OrderState state = shop.order().state();
    boolean isReplaceable =
        isDelivered
            ? (state == OrderState.SHIPPED || state == OrderState.SHIPPED_UNPAID)
                && shop.stock().available() > 0
            : state == OrderState.AWAITING_SHIPMENT;
    boolean isAccepted = shop.orders.exchange(shop.id, mug, shop.mug, shop.newId()).isAccepted();
    shop.require(isAccepted || !isReplaceable, "a unit can be replaced with its own option");
    if (isAccepted && isDelivered) {
      shop.warehouse.discardOneUnit();
      shop.warehouse.toPack++;
      shop.clerk.delivered--;
    }
    shop.require(money.equals(money()), "an exchange moves no money");
  }

  private List<Object> money() {
    return List.of(
        shop.pointsSpent(),
        shop.owed(),
        shop.order().toPay(),
        shop.outstanding(shop.id),
        shop.orders.account(shop.id).orElseThrow().revenue());
  }
}
