package io.orderingengine.examples.demos;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

/**
 * A simulated shopper who orders a console, sometimes with an accessory. Depending on its
 * behaviour, the shopper then pays or cancels.
 */
record FlashSaleShopper(
    int number, UserId id, Outcome<IssuedCoupon> coupon, OrderingEngine engine, FlashSaleOffer shop)
    implements Callable<ShopperResult> {
  /**
   * The idempotency key. A constant is enough, because keys are scoped per user and each shopper
   * has one cart.
   */
  private static final String CART = "cart";

  @Override
  public ShopperResult call() {
    Checkout cart = coupon.fold(mine -> cart().coupon(mine.id()), soldOut -> cart());
    long begin = System.nanoTime();
    Outcome<Order> order = order(cart);
    long latency = System.nanoTime() - begin;
    Outcome<Order> settled = order.map(this::settle);
    return new ShopperResult(id, coupon, settled, begin, latency, System.nanoTime());
  }

  private Checkout cart() {
    Checkout console = Checkout.by(id).item(shop.console(), 1);
    return switch (number % 8) {
      case 1 -> console.item(shop.controller(), 1);
      case 2 -> console.item(shop.headset(), 1);
      default -> console;
    };
  }

  private Outcome<Order> order(Checkout cart) {
    return switch (ShopperBehaviour.of(number)) {
      case CLICKS_TWICE -> clickTwice(cart);
      case PAYS_LATER -> engine.orders().place(cart, CART);
      default -> engine.orders().checkout(cart, CART);
    };
  }

  /** Submits the same cart twice concurrently, which must create only one order. */
  private Outcome<Order> clickTwice(Checkout cart) {
    CompletionStage<Outcome<Order>> click = engine.orders().checkoutAsync(cart, CART);
    Outcome<Order> second = engine.orders().checkout(cart, CART);
    Outcome<Order> first = click.toCompletableFuture().join();
    return first.isAccepted() ? first : second;
  }

  private Order settle(Order order) {
    return switch (ShopperBehaviour.of(number)) {
      case PAYS_LATER -> engine.orders().pay(order.id()).orElseThrow();
      case CANCELS -> engine.orders().cancel(order.id()).orElseThrow();
      default -> order;
    };
  }
}
