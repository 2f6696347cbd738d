package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;

/** A shop in ten minutes: a user with a balance, a product, a coupon, and one checkout. */
public final class FirstTenMinutesMain {
  private FirstTenMinutesMain() {}

  public static void main(String[] args) {
    // tag::first[]
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();
      engine.balances().topUp(ada.id(), Money.of(50_000), "topup-1").orElseThrow();

      NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), 5);
      Product mug = engine.catalog().add(mugs).orElseThrow();
      Coupon launch = engine.coupons().create(NewCoupon.of(Money.of(500), 100)).orElseThrow();
      IssuedCoupon mine = engine.coupons().issue(launch.id(), ada.id()).orElseThrow();

      Checkout cart = Checkout.by(ada.id()).item(mug.option("red").id(), 2).coupon(mine.id());
      Outcome<Order> outcome = engine.orders().checkout(cart, "cart-17"); // a retry is safe
      String message =
          outcome.fold(
              order -> order.state() + ": paid " + order.paymentAmount(),
              reason -> reason.message());
      System.out.println(message);
    }
    // end::first[]
  }
}
