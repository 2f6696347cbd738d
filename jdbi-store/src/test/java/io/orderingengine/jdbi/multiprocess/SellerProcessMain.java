package io.orderingengine.jdbi.multiprocess;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.ConflictRecordingStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import javax.sql.DataSource;

/**
 * A child process of {@link TwoProcessesTest}. Before each round of its concurrent callers, it
 * prints {@link #READY} and waits for an input line. At the end, it prints their results.
 *
 * <p>{@link TwoProcessesFixture} has already created the shop. Both processes go through the same
 * round numbers, so they make the same calls with the same idempotency keys at about the same time.
 */
final class SellerProcessMain {
  static final String READY = "ready";
  static final int CALLERS = 8;
  static final int ROUNDS = 12;

  private static final Duration UNPAID_FOR = Duration.ofMillis(40);

  private final OrderingEngine engine;
  private final int processNumber;
  private final List<UserId> users;
  private final List<ProductOptionId> skus;
  private final List<CouponId> coupons;

  private SellerProcessMain(ConflictRecordingStore store, int processNumber) {
    this.processNumber = processNumber;
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .unpaidOrdersExpireAfter(UNPAID_FOR)
            .events(true)
            .build();
    users = ids(store, Table.USERS).stream().map(UserId::new).toList();
    skus = ids(store, Table.PRODUCT_OPTIONS).stream().map(ProductOptionId::new).toList();
    coupons = ids(store, Table.COUPONS).stream().map(CouponId::new).toList();
  }

  private static List<Long> ids(ConflictRecordingStore store, Table<? extends Row> table) {
    return store.queries().chunk(table, 0, TwoProcessesFixture.ALL).stream().map(Row::id).toList();
  }

  public static void main(String[] arguments) throws IOException, SQLException {
    DataSource database = DatabaseKind.at(arguments[0]);
    try (var pool = TestDatabase.pool(database)) {
      var store = new ConflictRecordingStore(JdbiStore.of(pool).tablePrefix(arguments[1]).build());
      var main = new SellerProcessMain(store, Integer.parseInt(arguments[2]));
      var signals = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      List<List<CallResult>> results = new ArrayList<>();
      for (int round = 0; round < ROUNDS; round++) {
        System.out.println(READY);
        signals.readLine();
        int first = round * CALLERS;
        results.addAll(ConcurrentCallers.run(CALLERS, caller -> main.sell(first + caller)));
      }
      results.forEach(one -> one.forEach(System.out::println));
      store.conflicts().forEach(lost -> System.out.println(CallResult.failed("conflict", lost)));
      main.engine.close();
    }
  }

  private List<CallResult> sell(int number) {
    List<CallResult> results = new ArrayList<>();
    new Round(number, new Random(1_000L * (processNumber + 1) + number), results).run();
    return results;
  }

  /**
   * The engine calls of one round. Both processes make each idempotent call with the same name and
   * arguments. The exception is the call named {@code mismatched}, whose arguments differ between
   * the processes. A call without an idempotency key has the process number in its name.
   */
  private final class Round {
    private final int number;
    private final Random random;
    private final Random shared;
    private final List<CallResult> results;

    Round(int number, Random random, List<CallResult> results) {
      this.number = number;
      this.random = random;
      this.results = results;
      shared = new Random(number);
    }

    void run() {
      UserId rich = users.get(number % TwoProcessesFixture.RICH);
      UserId any = users.get(number % users.size());
      checkoutWithKey("sure-" + number, plenty(rich, 1));
      checkoutWithKey("scarce-" + number, scarce(any, shared));
      checkout(localName("own"), scarce(users.get(random.nextInt(users.size())), random));
      checkout(localName("named"), plenty(rich, 1).externalId("named-" + number));
      coupon(any);
      checkoutWithKey("mismatched-" + number, plenty(rich, 1 + processNumber));
      payAndCancel(rich);
      payOrCancelLatest(any);
      topUp(any);
      if (number % 4 == 0) {
        ProductOptionId sku = skus.get(number % TwoProcessesFixture.SCARCE);
        add(
            localName("stock"),
            () -> engine.catalog().adjustStock(sku, 1),
            option -> option.id().value());
      }
      add(
          localName("expired"),
          () -> Outcome.accepted(TestMaintenance.expireOrders(engine)),
          count -> count);
    }

    private String localName(String kind) {
      return kind + "-" + number + "@" + processNumber;
    }

    /** Returns a cart with several low-stock options in random order. */
    private Checkout scarce(UserId user, Random any) {
      List<ProductOptionId> shuffled = new ArrayList<>(skus.subList(0, TwoProcessesFixture.SCARCE));
      Collections.shuffle(shuffled, any);
      Checkout cart = Checkout.by(user);
      for (ProductOptionId sku :
          shuffled.subList(0, 2 + any.nextInt(TwoProcessesFixture.SCARCE - 1))) {
        cart = cart.item(sku, 1 + any.nextInt(2));
      }
      return cart;
    }

    /** Returns a cart with every option that has ample stock. */
    private Checkout plenty(UserId user, long quantity) {
      Checkout cart = Checkout.by(user);
      for (ProductOptionId sku : skus.subList(TwoProcessesFixture.SCARCE, skus.size())) {
        cart = cart.item(sku, quantity);
      }
      return cart;
    }

    private CallResult checkout(String name, Checkout cart) {
      return order(name, () -> engine.orders().checkout(cart));
    }

    /** Checks out a cart with an idempotency key that both processes use. */
    private void checkoutWithKey(String name, Checkout cart) {
      order(name, () -> engine.orders().checkout(cart, name));
    }

    private CallResult order(String name, Callable<Outcome<Order>> call) {
      return add(name, call, order -> order.id().value());
    }

    private <T> CallResult add(String name, Callable<Outcome<T>> call, ToLongFunction<T> id) {
      CallResult one = CallResult.of(name, call, id);
      results.add(one);
      return one;
    }

    /** Issues a coupon and uses it. Both processes do this for the same coupon and user. */
    private void coupon(UserId user) {
      CouponId coupon = coupons.get(number % coupons.size());
      CallResult issued =
          add(
              "issued-" + number,
              () -> engine.coupons().issue(coupon, user, "issued-" + number),
              one -> one.id().value());
      if (issued.isAccepted()) {
        checkout(localName("used"), plenty(user, 1).coupon(new IssuedCouponId(issued.id())));
      }
    }

    /**
     * Places the same order in both processes. In three of four rounds, one process then pays the
     * order while the other cancels it.
     */
    private void payAndCancel(UserId user) {
      CallResult placed =
          order(
              "placed-" + number, () -> engine.orders().place(plenty(user, 1), "placed-" + number));
      if (placed.isAccepted() && number % 4 != 0) {
        var id = new OrderId(placed.id());
        boolean pays = number % 2 == processNumber;
        order(
            localName("ended"),
            () -> pays ? engine.orders().forUser(user).pay(id) : engine.orders().cancel(id));
      }
    }

    /** Pays or cancels the user's latest order, which either process may have placed. */
    private void payOrCancelLatest(UserId user) {
      for (Order order :
          engine
              .orders()
              .forUser(user)
              .page(OrderQuery.all(), PageRequest.newestFirst(1))
              .items()) {
        boolean pays = random.nextInt(4) == 0;
        order(
            localName("another"),
            () ->
                pays
                    ? engine.orders().pay(order.id())
                    : engine.orders().forUser(user).cancel(order.id()));
      }
    }

    private void topUp(UserId user) {
      String key = "topped-up-" + number;
      Callable<Outcome<Balance>> call =
          () -> engine.balances().topUp(user, Money.of(TwoProcessesFixture.TOP_UP), key);
      add("topped-up-" + number, call, balance -> balance.userId().value());
    }
  }
}
