package io.orderingengine.spring.cost;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * Sells through the API: for 35 months that leave no open work, and then for one month that ends at
 * {@link #NOW}. Most customers pay by card, a fifth top up first, and a few options have most of
 * the sales.
 */
final class OldShop {
  static final Instant MONTH = Instant.parse("2026-12-01T08:00:00Z");
  static final Instant NOW = Instant.parse("2026-12-31T12:00:00Z");
  static final Instant OPENING = Instant.parse("2024-01-01T08:00:00Z");
  private static final int WAVES = 31;

  private final SettableClock clock = SettableClock.at(OPENING);
  private final List<ProductOptionId> options = new ArrayList<>();
  private final List<Runnable> later = new ArrayList<>();
  private final Random random = new Random(1);
  private final OrderingEngine engine;
  private final UserId regular;
  private int sales;

  private OldShop(OrderingStore store) {
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .clock(clock)
            .commandTimeout(Duration.ofMinutes(2))
            .bestSellers(true)
            .refundHandler(request -> "re_" + request.key())
            .forgetKeysAfter(Duration.ofDays(30))
            .build();
    for (int p = 0; p < 200; p++) {
      NewProduct product = NewProduct.of("Brand " + p % 20, "Product " + p).externalId("p" + p);
      for (String size : List.of("S", "M", "L")) {
        product =
            product.option(
                NewProductOption.of(size, Money.of(900 + 37 * p), 20_000).externalId(p + size));
      }
      engine.catalog().add(product).orElseThrow().options().forEach(each -> options.add(each.id()));
    }
    regular =
        engine
            .users()
            .register(NewUser.named("Wholesale").externalId("regular"))
            .orElseThrow()
            .id();
  }

  static void fill(OrderingStore store, int pastOrders, int monthOrders) {
    var shop = new OldShop(store);
    ProductOptionId popular = shop.options.get(0);
    shop.forgetToShip(popular);
    shop.sell("past", pastOrders, MONTH.minus(Duration.ofDays(4)));
    shop.finishWave();
    shop.clock.set(MONTH);
    shop.sell("month", monthOrders, NOW.minusSeconds(7_200));
    shop.backorder(popular);
    shop.engine.close();
  }

  /**
   * Leaves one order open since the opening. It is open work, so the copies of the past omit it.
   */
  private void forgetToShip(ProductOptionId option) {
    Order order = engine.orders().place(Checkout.by(regular).item(option, 1)).orElseThrow();
    engine
        .payments()
        .record(order.id(), PaymentEvent.received("pi_first", order.toPay()))
        .orElseThrow();
    clock.advance(Duration.ofMinutes(1));
  }

  /** Lets the option's newest unit wait for stock. */
  private void backorder(ProductOptionId option) {
    Catalog catalog = engine.catalog();
    catalog
        .setStockOnHand(option, catalog.stockLevel(option).orElseThrow().reserved() - 1)
        .orElseThrow();
    catalog.adjustIncoming(option, 50, "backorder").orElseThrow();
  }

  private void sell(String era, int count, Instant until) {
    Duration step = Duration.between(clock.instant(), until).dividedBy(WAVES - 1);
    CouponId coupon =
        engine
            .coupons()
            .create(NewCoupon.percent(10, 100_000).named(era).externalId(era))
            .orElseThrow()
            .id();
    Instant start = clock.instant();
    for (int wave = 0; wave < WAVES; wave++) {
      clock.set(start.plus(step.multipliedBy(wave)));
      finishWave();
      for (int i = 0; i < count / WAVES; i++) {
        clock.advance(Duration.ofSeconds(1));
        purchase(era + ++sales, coupon);
      }
    }
  }

  /** Ships the previous wave's orders, and ends them. */
  private void finishWave() {
    later.forEach(Runnable::run);
    later.clear();
    clock.advance(Duration.ofHours(1));
    engine.maintenance().runOnce().orElseThrow();
  }

  private void purchase(String name, CouponId coupon) {
    boolean isRegular = random.nextInt(100) < 3;
    UserId user =
        isRegular
            ? regular
            : engine
                .users()
                .register(NewUser.named("Ada " + name).email(name + "@example.org"))
                .orElseThrow()
                .id();
    Checkout cart =
        Checkout.by(user)
            .externalId(name)
            .addFee(Money.of(490))
            .metadata("city", "Town " + sales % 300);
    for (int line = random.nextInt(3); line >= 0; line--) {
      cart = cart.item(options.get((int) (Math.pow(random.nextDouble(), 3) * options.size())), 1);
    }
    cart = cart.tax(TaxRates.percentIncluded(19));
    cart = !isRegular && random.nextInt(12) == 0 ? cart.claimCoupon(coupon) : cart;
    int method = random.nextInt(100);
    if (method < 20) {
      Money amount = Money.of(60_000);
      OrderId topUp =
          engine.balances().placeTopUp(user, amount, "top-up " + name).orElseThrow().id();
      engine
          .payments()
          .record(topUp, PaymentEvent.received("pi_top_up_" + name, amount))
          .orElseThrow();
      planEnd(engine.orders().checkout(cart, name).orElseThrow(), null);
    } else {
      Order order = engine.orders().place(cart, name).orElseThrow();
      if (method >= 32) {
        engine
            .payments()
            .record(order.id(), PaymentEvent.received("pi_" + name, order.toPay()))
            .orElseThrow();
        planEnd(order, "pi_" + name);
      }
    }
  }

  private void planEnd(Order order, String payment) {
    OrderId id = order.id();
    Orders orders = engine.orders();
    int fate = random.nextInt(100);
    if (fate == 0) {
      later.add(() -> orders.cancel(id).orElseThrow());
      return;
    }
    later.add(
        () ->
            orders.ship(id, NewShipment.ofRest().reference("TRK" + id), "ship" + id).orElseThrow());
    List<ReturnedItem> item = List.of(ReturnedItem.toStock(order.items().get(0).optionId(), 1));
    if (fate < 6) {
      later.add(
          () ->
              orders
                  .grantRefund(id, NewRefund.empty().items(item), UUID.randomUUID().toString())
                  .orElseThrow());
    } else if (fate == 6 && payment != null) {
      later.add(
          () ->
              orders
                  .asStoreCredit()
                  .grantRefund(id, NewRefund.empty().items(item), UUID.randomUUID().toString())
                  .orElseThrow());
    } else if (fate == 7 && payment != null) {
      later.add(
          () ->
              engine
                  .payments()
                  .record(id, PaymentEvent.reversed(payment, "dp", order.toPay()))
                  .orElseThrow());
      later.add(() -> engine.payments().writeOff(id).orElseThrow());
    }
  }
}
