package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import jakarta.annotation.PreDestroy;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/**
 * Simulates shoppers who arrive within ten seconds, try to claim a coupon, and buy a random
 * product.
 */
@Component
final class ShopperSimulator {
  /** The crowd wants only the first products, so that some of them sell out. */
  private static final PageRequest ON_SALE = PageRequest.oldestFirst(7);

  private static final int RUSH_MILLIS = 10_000;

  private final OrderingEngine engine;
  private final CouponId coupon;
  private final Random random = new Random();
  private final ScheduledExecutorService shoppers = Executors.newScheduledThreadPool(32);

  ShopperSimulator(OrderingEngine engine, CatalogInitializer catalog) {
    this.engine = engine;
    coupon = catalog.couponId();
  }

  void startShoppers(int count) {
    for (int i = 0; i < count; i++) {
      var unused =
          shoppers.schedule(this::shop, random.nextInt(RUSH_MILLIS), TimeUnit.MILLISECONDS);
    }
  }

  private void shop() {
    NewUser rich = NewUser.named("Shopper").openingBalance(Money.of(100_00));
    UserId shopper = engine.users().register(rich).orElseThrow().id();
    List<ProductOption> options =
        engine.catalog().page(ON_SALE).items().stream()
            .flatMap(product -> product.options().stream())
            .toList();
    ProductOption wanted = options.get(random.nextInt(options.size()));
    Checkout cart =
        Checkout.by(shopper)
            .item(wanted.id(), 1 + random.nextInt(2))
            .addFee(CatalogInitializer.DELIVERY);
    Outcome<IssuedCoupon> claimed = engine.coupons().issue(coupon, shopper);
    var unused =
        engine.orders().checkout(claimed.fold(mine -> cart.coupon(mine.id()), soldOut -> cart));
  }

  @PreDestroy
  void stop() {
    shoppers.shutdownNow();
  }
}
