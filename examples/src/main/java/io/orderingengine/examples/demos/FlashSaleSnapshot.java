package io.orderingengine.examples.demos;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.user.UserId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stored state after a flash sale. */
record FlashSaleSnapshot(Product product, Coupon coupon, List<Order> orders, AuditReport audit) {
  static FlashSaleSnapshot read(OrderingEngine engine) {
    return new FlashSaleSnapshot(
        engine.catalog().findByExternalId(FlashSaleOffer.PRODUCT).orElseThrow(),
        engine.coupons().findByExternalId(FlashSaleOffer.COUPON).orElseThrow(),
        Demo.orders(engine),
        engine.audit());
  }

  long sold(ProductOption option) {
    return orders.stream()
        .filter(order -> order.state() != OrderState.CANCELLED)
        .flatMap(order -> order.items().stream())
        .filter(item -> item.optionId().equals(option.id()))
        .mapToLong(item -> item.quantity())
        .sum();
  }

  long issuedCoupons() {
    return coupon.openingQuantity() - coupon.remaining();
  }

  /**
   * Returns the audit's findings, plus any mismatches between the stored rows and the shoppers'
   * results.
   */
  List<String> problems(List<ShopperResult> visits) {
    List<String> problems = new ArrayList<>();
    audit.drifts().forEach(drift -> problems.add(drift.toString()));

    Map<UserId, Order> stored = new HashMap<>();
    for (Order order : orders) {
      if (stored.put(order.userId(), order) != null) {
        problems.add("user " + order.userId() + " has two orders");
      }
    }
    for (ShopperResult visit : visits) {
      Optional<Order> order = Optional.ofNullable(stored.get(visit.shopper()));
      if (!order.equals(visit.acceptedOrder())) {
        problems.add(
            "user %s received %s, but the store has %s"
                .formatted(visit.shopper(), visit.acceptedOrder(), order));
      }
    }
    long told = visits.stream().filter(visit -> visit.coupon().isAccepted()).count();
    if (told != issuedCoupons()) {
      problems.add(
          "%,d shoppers received a coupon, but the store has %,d".formatted(told, issuedCoupons()));
    }
    return problems;
  }
}
