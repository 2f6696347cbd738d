package io.orderingengine.jdbi;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.SettableClock;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * A small shop with rows in every table. Each command has an idempotency key, so on stored rows the
 * same calls change nothing, and return the orders of then.
 */
final class StoredShop {
  static final Instant OPENED = Instant.parse("2026-03-01T09:00:00.123456Z");
  static final Duration UNPAID_FOR = Duration.ofMinutes(30);

  private static final Money PRICE = Money.of(500);

  /** Names that need care in an SQL script. */
  static final String NAME = "김민준 😀 \\ O'Neil; -- 5%";

  private final OrderingEngine engine;
  private final List<Order> orders = new ArrayList<>();

  private StoredShop(OrderingEngine engine) {
    this.engine = engine;
  }

  static OrderingEngine engine(DataSource database, SettableClock clock) {
    return OrderingEngine.builder()
        .store(JdbiStore.of(database).build())
        .clock(clock)
        .unpaidOrdersExpireAfter(UNPAID_FOR)
        .events(true)
        .bestSellers(true)
        .build();
  }

  /** Makes all calls, and returns the orders in the order in which they were made. */
  static List<Order> run(DataSource database) {
    try (OrderingEngine engine = engine(database, new SettableClock(OPENED))) {
      return new StoredShop(engine).run();
    }
  }

  /** Leaves an order whose event could not be delivered. */
  static void failToDeliver(DataSource database) {
    try (OrderingEngine engine = engine(database, new SettableClock(OPENED))) {
      engine
          .events()
          .deliver(
              Delivery.to(
                  event -> {
                    throw new IllegalStateException(NAME);
                  }));
    }
  }

  private List<Order> run() {
    NewUser newUser = NewUser.named(NAME).email("kim@example.com").externalId("kim");
    UserId kim = engine.users().register(newUser, "register").orElseThrow().id();
    engine.balances().topUp(kim, Money.of(100_000), "top-up").orElseThrow();
    engine.balances().withdraw(kim, Money.of(1_000), "withdraw").orElseThrow();
    NewProduct fruit =
        NewProduct.of("Acme", "사과")
            .externalId("apple")
            .option(NewProductOption.of("red", Money.of(1_000), 100).externalId("red"))
            .option("green", Money.of(1_100), 50);
    Product apple = engine.catalog().add(fruit, "add").orElseThrow();
    ProductOptionId red = apple.options().get(0).id();
    ProductOptionId green = apple.options().get(1).id();
    engine.catalog().adjustStock(green, -5, "fewer").orElseThrow();
    NewCoupon newCoupon = NewCoupon.of(Money.of(333), 10).externalId("spring");
    var coupon = engine.coupons().create(newCoupon, "coupon").orElseThrow().id();
    IssuedCouponId mine = engine.coupons().issue(coupon, kim, "issue").orElseThrow().id();

    Checkout cart = Checkout.by(kim).item(red, 3).item(green, 1).coupon(mine);
    Order paid = kept(engine.orders().checkout(cart, "paid").orElseThrow());
    List<ReturnedItem> one = List.of(ReturnedItem.toStock(red, 1));
    engine.orders().refundItems(paid.id(), one, "refund").orElseThrow();
    Order byCard = kept(engine.orders().place(cart(kim, green), "card").orElseThrow());
    engine.orders().confirmPayment(byCard.id(), "card-7").orElseThrow();
    Order cancelled = kept(engine.orders().checkout(cart(kim, red), "regret").orElseThrow());
    engine.orders().cancel(cancelled.id(), "cancel").orElseThrow();
    kept(engine.orders().place(cart(kim, red).externalId("waiting"), "waiting").orElseThrow());
    runWhatCameLater(kim);
    return orders;
  }

  /** Commands that the first versions did not have: their shops get these rows now. */
  @SuppressWarnings("deprecation")
  private void runWhatCameLater(UserId kim) {
    engine.users().change(kim, NAME, "minjun@example.com").orElseThrow();
    NewProduct shoe =
        NewProduct.of("Acme", "Sneaker").option("42", PRICE, 9).option("43", PRICE, 9);
    List<ProductOptionId> sizes =
        engine.catalog().add(shoe, "shoe").orElseThrow().options().stream()
            .map(ProductOption::id)
            .toList();
    engine.catalog().limitPerCustomer(sizes, 8).orElseThrow();
    Checkout cart = cart(kim, sizes.get(0));
    kept(engine.orders().place(cart.fee(Money.of(50)), "fee").orElseThrow());
    Checkout inParts = cart.charge(sizes.get(0), Money.of(30)).fromBalance(Money.of(80));
    Order both = engine.orders().place(inParts, "parts").orElseThrow();
    engine.orders().confirmPayment(both.id(), "card-8").orElseThrow();
    engine.orders().refund(both.id(), Money.of(70), "money").orElseThrow();
    kept(engine.orders().find(both.id()).orElseThrow());
  }

  private static Checkout cart(UserId user, ProductOptionId option) {
    return Checkout.by(user).item(option, 2);
  }

  private Order kept(Order order) {
    orders.add(order);
    return order;
  }
}
