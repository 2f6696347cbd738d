package io.orderingengine.explorer;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Outcome;
import java.util.Collections;
import java.util.Map;

/** Claims a coupon or pays with it, and changes the delivery address. */
record CheckoutPage(SmallShop shop) {
  void claimCoupon() {
    if (shop.orders.claimCoupon(shop.id, shop.campaign).isAccepted()) {
      grantDiscount();
    }
  }

  private void grantDiscount() {
    shop.require(
        shop.bill.hasCouponDiscount || !shop.hasStoppedIssuing,
        "a stopped coupon is never claimed again");
    shop.bill.hasCouponDiscount = true;
  }

  void payWithCoupon() {
    Order before = shop.order();
    int commits = shop.commits;
    Outcome<Order> outcome =
        shop.cart == Cart.CLAIMED_COUPON
            ? shop.orders.payWithCoupon(shop.id, shop.campaign, shop.newId())
            : shop.orders.payWithCoupon(shop.id, shop.coupon, shop.newId());
    if (outcome.isAccepted()) {
      grantDiscount();
      shop.require(
          before.status() == OrderStatus.PLACED && shop.order().status() == OrderStatus.PAID,
          "a payment with a coupon makes an unpaid order paid");
    } else {
      shop.require(shop.commits == commits, "a rejected payment with a coupon stores nothing");
    }
  }

  /** Stores an address, or removes the address if the order has one. */
  void changeAddress() {
    String address = shop.orders.metadata(shop.id).isEmpty() ? "1 Main St" : null;
    long version = shop.order().version();
    shop.mustAccept(
        shop.orders.changeMetadata(shop.id, Collections.singletonMap("address", address)),
        "metadata can change in any state");
    shop.require(
        shop.orders
            .metadata(shop.id)
            .equals(address == null ? Map.of() : Map.of("address", address)),
        "changed metadata is stored");
    shop.require(
        shop.order().version() == version + 1
            && shop.orders.history(shop.id).stream()
                .anyMatch(entry -> entry.type() == OrderHistoryType.METADATA_CHANGED),
        "a change of metadata has a version and a history entry");
  }
}
