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
 * Test data factories and concurrency tests (races) for any engine. For an in-memory engine, open a
 * {@link TestShop}. For an existing engine, such as your application's engine bean with a real
 * database, use {@link #over}. Thread-safe.
 */
public sealed class ShopFixtures permits TestShop {
  /** The opening balance of each buyer in a {@link #race}. */
  public static final long BUYER_BALANCE = 1_000_000_000;

  private final OrderingEngine engine;

  ShopFixtures(OrderingEngine engine) {
    this.engine = Objects.requireNonNull(engine, "engine");
  }

  /** Returns fixtures for an existing engine. The fixtures never close the engine. */
  public static ShopFixtures over(OrderingEngine engine) {
    return new ShopFixtures(engine);
  }

  /** Returns the engine, to pass to the code under test. */
  public final OrderingEngine engine() {
    return engine;
  }

  /** Registers a user with the given opening balance. */
  public final User user(String name, long balance) {
    NewUser user = NewUser.named(name).openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow();
  }

  /** Adds a product with a single option, and returns the option, ready to be ordered. */
  public final ProductOption product(String name, long price, long stock) {
    NewProduct product = NewProduct.of("Acme", name).option("standard", Money.of(price), stock);
    return engine.catalog().add(product).orElseThrow().options().get(0);
  }

  /** Creates a coupon with the given discount and issues it to the user. */
  public final IssuedCoupon coupon(User user, long discount) {
    return coupon(user, NewCoupon.of(Money.of(discount), 1));
  }

  /** Creates a coupon and issues it to the user. */
  public final IssuedCoupon coupon(User user, NewCoupon coupon) {
    Coupon created = engine.coupons().create(coupon).orElseThrow();
    return engine.coupons().issue(created.id(), user.id()).orElseThrow();
  }

  /** Returns the user's current balance. */
  public final long balance(User user) {
    return engine.balances().find(user.id()).orElseThrow().amount().amount();
  }

  /** Returns the option's current stock. */
  public final long stock(ProductOption option) {
    return engine.catalog().findOption(option.id()).orElseThrow().stock();
  }

  /**
   * Runs one purchase per buyer concurrently, and then verifies that:
   *
   * <ul>
   *   <li>{@link OrderingEngine#audit} finds no inconsistency;
   *   <li>each returned order equals the stored order;
   *   <li>the buyers have no other orders.
   * </ul>
   *
   * <p>Call this method outside any transaction. If the code under test throws exceptions instead
   * of returning an outcome, use {@link #raceOrders}. To test coupon claims, use {@link
   * #raceCoupons}.
   *
   * @param buyers the number of buyers, at least 1, each on its own thread
   * @param purchase the code under test, called once per buyer. Each buyer is a new user with a
   *     balance of {@link #BUYER_BALANCE}
   * @return the accepted orders and the number of rejections per code
   * @throws AssertionError if a check fails, a purchase throws an exception, or the purchases do
   *     not all finish within a minute
   */
  public final RaceResult race(int buyers, Function<User, Outcome<Order>> purchase) {
    Objects.requireNonNull(purchase, "purchase");
    List<User> users = buyers(buyers);
    RaceResult result =
        RaceResult.of(new PurchaseRace<>(users, purchase::apply).run(PurchaseRace.TIMEOUT));
    new RaceVerifier(engine, users, result.orders()).check();
    return result;
  }

  /**
   * Runs a concurrency test like {@link #race}, for a service that returns an order on success and
   * throws an exception on failure. A {@link RejectedException}, whether thrown directly or as the
   * cause of another exception, is counted under its rejection code.
   *
   * @param rejections the service's own exception types that count as rejections; each is counted
   *     under its simple class name
   * @throws AssertionError if a check fails, a call throws any other exception, or the calls do not
   *     all finish within a minute
   */
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only copied
  public final RaceResult raceOrders(
      int buyers, ServiceCall<Order> service, Class<? extends Exception>... rejections) {
    var race = new ServiceRace<>(service, List.of(rejections));
    List<User> users = buyers(buyers);
    List<Order> orders = race.run(users);
    new RaceVerifier(engine, users, orders).check();
    return new RaceResult(orders, race.rejected(), List.of());
  }

  /**
   * Registers new users and concurrently runs one coupon claim for each user. Then verifies that
   * {@link OrderingEngine#audit} finds no inconsistency, and that the users hold exactly the
   * coupons that the claims returned. Exceptions are counted as in {@link #raceOrders}. Call this
   * method outside any transaction.
   *
   * @param buyers the number of users, at least 1, each on its own thread
   * @throws AssertionError if a check fails, a call throws an exception that is not a rejection, or
   *     the calls do not all finish within a minute
   */
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only copied
  public final RaceResult raceCoupons(
      int buyers, ServiceCall<IssuedCoupon> service, Class<? extends Exception>... rejections) {
    var race = new ServiceRace<>(service, List.of(rejections));
    List<User> users = buyers(buyers);
    List<IssuedCoupon> coupons = race.run(users);
    RaceVerifier.checkCoupons(engine, users, coupons);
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
