package io.orderingengine.upgrade;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import javax.sql.DataSource;

/**
 * Simulates a process of an earlier release that was not stopped before an incompatible upgrade. It
 * uses only that release's API, and returns the names of the commands that still succeeded after
 * the upgrade.
 */
public final class OutdatedProcess implements BiFunction<DataSource, Runnable, List<String>> {
  @Override
  public List<String> apply(DataSource database, Runnable upgrade) {
    Schema.in(database).createIfMissing();
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .store(JdbiStore.of(database).build())
            .commandTimeout(Duration.ofSeconds(2))
            .events(true)
            .build()) {
      Map<String, Runnable> commands = commands(engine);
      upgrade.run();
      List<String> succeeded = new ArrayList<>();
      commands.forEach(
          (name, command) -> {
            try {
              command.run();
              succeeded.add(name);
            } catch (StoreException stopped) {
              // Expected: the upgrade blocks this release's commits.
            }
          });
      return succeeded;
    }
  }

  /** Sets up a shop, and returns commands that would all be accepted without the upgrade. */
  @SuppressWarnings("deprecation")
  private static Map<String, Runnable> commands(OrderingEngine engine) {
    NewUser newUser = NewUser.named("Ada").openingBalance(Money.of(10_000));
    UserId ada = engine.users().register(newUser).orElseThrow().id();
    NewProduct pair =
        NewProduct.of("Acme", "Sneaker")
            .option(NewProductOption.of("43", Money.of(90), 100).perCustomer(50));
    ProductOptionId sneaker = engine.catalog().add(pair).orElseThrow().options().get(0).id();
    CouponId coupon = engine.coupons().create(NewCoupon.percent(50, 9)).orElseThrow().id();
    Orders orders = engine.orders();
    Checkout cart = Checkout.by(ada).item(sneaker, 2);
    OrderId paid = orders.checkout(cart).orElseThrow().id();
    OrderId shipped = orders.checkout(cart).orElseThrow().id();
    OrderId placed = orders.place(cart.fee(Money.of(5))).orElseThrow().id();
    Order byCard = orders.place(cart.fromBalance(Money.of(80))).orElseThrow();
    orders.place(cart.payWithin(Duration.ofNanos(1_000))).orElseThrow();

    Map<String, Runnable> commands = new LinkedHashMap<>();
    commands.put("register", () -> engine.users().register(newUser).orElseThrow());
    commands.put("top up", () -> engine.balances().topUp(ada, Money.of(1)).orElseThrow());
    commands.put("add", () -> engine.catalog().add(pair).orElseThrow());
    commands.put("adjust", () -> engine.catalog().adjustStock(sneaker, 1).orElseThrow());
    commands.put("issue", () -> engine.coupons().issue(coupon, ada).orElseThrow());
    commands.put("checkout", () -> orders.checkout(cart).orElseThrow());
    commands.put("place", () -> orders.place(cart).orElseThrow());
    commands.put("pay", () -> orders.pay(placed).orElseThrow());
    commands.put(
        "confirm", () -> orders.confirmPayment(byCard.id(), "c", byCard.toPay()).orElseThrow());
    commands.put("cancel", () -> orders.cancel(paid).orElseThrow());
    commands.put("ship", () -> orders.ship(shipped).orElseThrow());
    commands.put(
        "refund",
        () -> orders.refundItems(paid, List.of(ReturnedItem.toStock(sneaker, 1))).orElseThrow());
    commands.put("expire", () -> require(orders.expireUnpaid(10)));
    commands.put("deliver", () -> require(engine.events().deliver(Delivery.to(event -> {}))));
    return commands;
  }

  private static void require(long succeeded) {
    if (succeeded == 0) {
      throw new StoreException("nothing was done");
    }
  }
}
