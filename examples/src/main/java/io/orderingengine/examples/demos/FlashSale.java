package io.orderingengine.examples.demos;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/**
 * The flash sale demo, in which shoppers compete for game consoles and coupons.
 *
 * @param stock the number of consoles; each accessory has a fifth of this stock
 * @param coupons the number of coupons, limited to one per shopper
 * @param callers the number of shoppers that call the engine concurrently
 */
record FlashSale(int shoppers, int stock, int coupons, int callers) {
  static boolean run(DemoOptions options, PrintStream out) {
    var sale =
        new FlashSale(
            options.number("shoppers", 1_000_000, 10_000),
            options.number("stock", 1_000_000_000, 5_000),
            options.number("coupons", 1_000_000_000, 2_500),
            options.number("callers", 1_000, 64));
    boolean compares = options.text("jdbc.url") != null;
    if (compares) {
      out.println("Warm-up run, so that the JVM is warm for the comparison:");
      try (DemoStorage rehearsal = DemoStorage.open(options)) {
        rehearsal.withEngine(engine -> sale.race(engine, out));
      }
    }
    try (DemoStorage storage = DemoStorage.open(options)) {
      OptionalLong bareUpdates =
          compares && storage instanceof DatabaseDemoStorage database
              ? OptionalLong.of(PlainUpdateBaseline.perSecond(database, sale.callers(), out))
              : OptionalLong.empty();
      return sale.run(storage, bareUpdates, out);
    }
  }

  boolean run(DemoStorage storage, OptionalLong bareUpdates, PrintStream out) {
    out.printf(
        "%,d shoppers race for %,d consoles and %,d coupons (%d concurrent callers, store: %s).%n",
        shoppers, stock, coupons, callers, storage.name());
    List<ShopperResult> visits = storage.withEngine(engine -> race(engine, out));
    FlashSaleSnapshot rows = storage.withEngine(FlashSaleSnapshot::read);
    new FlashSaleReport(visits, rows, out).print(bareUpdates);
    boolean right =
        Demo.verdict(
            rows.problems(visits),
            "the audit of %,d rows is clean, and the store matches each shopper's outcome."
                .formatted(rows.audit().rows()),
            out);
    ChartWriter.save("flash-sale", () -> FlashSaleChart.of(this, visits, rows, right), out);
    return right;
  }

  /**
   * Registers the shoppers, runs their concurrent coupon claims, and then runs their concurrent
   * checkouts.
   */
  private List<ShopperResult> race(OrderingEngine engine, PrintStream out) {
    List<Callable<UserId>> registrations = new ArrayList<>();
    for (int i = 0; i < shoppers; i++) {
      NewUser shopper =
          NewUser.named("Shopper " + i).openingBalance(ShopperBehaviour.of(i).balance());
      registrations.add(() -> engine.users().register(shopper).orElseThrow().id());
    }
    List<UserId> users = ParallelTaskRunner.run("registering", callers, registrations, out);

    FlashSaleOffer shop = FlashSaleOffer.open(engine, this);
    List<Callable<Outcome<IssuedCoupon>>> claims = new ArrayList<>();
    for (UserId user : users) {
      claims.add(() -> engine.coupons().issue(shop.coupon(), user));
    }
    List<Outcome<IssuedCoupon>> coupons = ParallelTaskRunner.run("coupons", callers, claims, out);

    List<Callable<ShopperResult>> visits = new ArrayList<>();
    for (int i = 0; i < shoppers; i++) {
      visits.add(new FlashSaleShopper(i, users.get(i), coupons.get(i), engine, shop));
    }
    return ParallelTaskRunner.run("consoles", callers, visits, out);
  }
}
