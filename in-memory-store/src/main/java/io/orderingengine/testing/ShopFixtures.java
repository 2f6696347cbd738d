package io.orderingengine.testing;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Creates test data in one line each, and runs races, on any engine. For an engine in memory, open
 * a {@link TestShop}; for one that the application has built, such as a bean on a real database,
 * use {@link #over}. Thread-safe.
 */
public sealed class ShopFixtures permits TestShop {
  /** The balance of each buyer in a {@link #race}. */
  public static final long BUYER_BALANCE = 1_000_000_000;

  private final OrderingEngine engine;

  ShopFixtures(OrderingEngine engine) {
    this.engine = Objects.requireNonNull(engine, "engine");
  }

  /** Fixtures on an existing engine, which they never close. */
  public static ShopFixtures over(OrderingEngine engine) {
    return new ShopFixtures(engine);
  }

  /** The engine, to be passed to the code under test. */
  public final OrderingEngine engine() {
    return engine;
  }

  /** Registers a user with this balance. */
  public final User user(String name, long balance) {
    NewUser user = NewUser.named(name).openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow();
  }

  /** Adds a product with a single option, which can be ordered at once. */
  public final ProductOption product(String name, long price, long stock) {
    NewProduct product = NewProduct.of("Acme", name).option("standard", Money.of(price), stock);
    return engine.catalog().add(product).orElseThrow().options().get(0);
  }

  /** Creates a coupon with this discount and issues it to the user. */
  public final IssuedCoupon coupon(User user, long discount) {
    return coupon(user, NewCoupon.of(Money.of(discount), 1));
  }

  /** Creates a coupon and issues it to the user. */
  public final IssuedCoupon coupon(User user, NewCoupon coupon) {
    Coupon created = engine.coupons().create(coupon).orElseThrow();
    return engine.coupons().issue(created.id(), user.id()).orElseThrow();
  }

  /** The user's present balance. */
  public final long balance(User user) {
    return engine.balances().find(user.id()).orElseThrow().amount().amount();
  }

  /** The option's present stock. */
  public final long stock(ProductOption option) {
    return engine.catalog().findOption(option.id()).orElseThrow().stock();
  }

  /**
   * Lets many buyers order at the same moment, and then checks the store: {@link
   * OrderingEngine#audit} finds nothing, each returned order is stored as it was returned, and the
   * buyers have no other orders. Call it outside transactions. For code that throws instead of
   * returning an outcome, use {@link #raceOrders}; for coupons, {@link #raceCoupons}.
   *
   * @param buyers the number of buyers, at least 1, each on its own thread
   * @param purchase the code under test; it is called once for each buyer, a new user with a
   *     balance of {@link #BUYER_BALANCE}
   * @return how many were accepted, and how many were rejected for each reason
   * @throws AssertionError if a check fails, a purchase throws an exception, or not all finish
   *     within a minute; the message says which
   */
  public final RaceResult race(int buyers, Function<User, Outcome<Order>> purchase) {
    Objects.requireNonNull(purchase, "purchase");
    List<User> users = buyers(buyers);
    RaceResult result = RaceResult.of(new Race<>(users, purchase::apply).run(Race.PATIENCE));
    new RaceAudit(engine, users, result.orders()).check();
    return result;
  }

  /**
   * Runs a {@link #race} of a service that returns an order or throws an exception. A {@link
   * RejectedException}, also as a cause, counts as a rejection under its reason's code.
   *
   * @param rejections the service's own exceptions that count as rejections, each under its simple
   *     class name
   * @throws AssertionError if a check fails, a call throws any other exception, or not all finish
   *     within a minute
   */
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only copied
  public final RaceResult raceOrders(
      int buyers, ServiceCall<Order> service, Class<? extends Exception>... rejections) {
    var race = new ServiceRace<>(service, List.of(rejections));
    List<User> users = buyers(buyers);
    List<Order> orders = race.run(users);
    new RaceAudit(engine, users, orders).check();
    return new RaceResult(orders, race.rejected(), List.of());
  }

  /**
   * Lets many new users claim a coupon at the same moment, and then checks the store: {@link
   * OrderingEngine#audit} finds nothing, and the users hold exactly the returned coupons.
   * Exceptions count as in {@link #raceOrders}. Call it outside transactions.
   *
   * @param buyers the number of users, at least 1, each on its own thread
   * @throws AssertionError if a check fails, a call throws an exception that is no rejection, or
   *     not all finish within a minute
   */
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only copied
  public final RaceResult raceCoupons(
      int buyers, ServiceCall<IssuedCoupon> service, Class<? extends Exception>... rejections) {
    var race = new ServiceRace<>(service, List.of(rejections));
    List<User> users = buyers(buyers);
    List<IssuedCoupon> coupons = race.run(users);
    RaceAudit.checkCoupons(engine, users, coupons);
    return new RaceResult(List.of(), race.rejected(), coupons);
  }

  private List<User> buyers(int buyers) {
    if (buyers < 1) {
      throw new InvalidArgumentException("buyers", buyers, "must be at least 1, but was " + buyers);
    }
    return IntStream.rangeClosed(1, buyers)
        .mapToObj(i -> user("Buyer " + i, BUYER_BALANCE))
        .toList();
  }
}
