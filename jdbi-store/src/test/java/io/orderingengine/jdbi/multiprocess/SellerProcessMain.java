package io.orderingengine.jdbi.multiprocess;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.Crowd;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.ConflictRecordingStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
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
 * One of two processes that sell the same products at the same time. It prints when it is ready,
 * starts when it is told to, and prints its callers' results at the end.
 *
 * <p>{@link TwoProcessesFixture} has created the shop. The callers go through the same numbers in
 * both processes, and so make the same calls with the same keys at about the same time.
 */
final class SellerProcessMain {
  static final String READY = "ready";
  static final int CALLERS = 8;

  private static final int ROUNDS = 12;
  private static final Duration UNPAID_FOR = Duration.ofMillis(40);

  private final OrderingEngine engine;
  private final int till;
  private final List<UserId> users;
  private final List<ProductOptionId> skus;
  private final List<CouponId> coupons;

  private SellerProcessMain(ConflictRecordingStore store, int till) {
    this.till = till;
    engine =
        OrderingEngine.builder()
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
      System.out.println(READY);
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
      List<List<CallResult>> told = Crowd.of(CALLERS, main::sell);
      told.forEach(one -> one.forEach(System.out::println));
      store.conflicts().forEach(lost -> System.out.println(CallResult.failed("conflict", lost)));
      main.engine.close();
    }
  }

  private List<CallResult> sell(int caller) {
    var random = new Random(1_000L * till + caller);
    List<CallResult> told = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      new Round(round * CALLERS + caller, random, told).run();
    }
    return told;
  }

  /**
   * The calls for one number. A call with a key has the same name in both processes, and the same
   * content unless it is {@code twisted}. The name of any other call includes its process.
   */
  private final class Round {
    private final int number;
    private final Random random;
    private final Random shared;
    private final List<CallResult> told;

    Round(int number, Random random, List<CallResult> told) {
      this.number = number;
      this.random = random;
      this.told = told;
      shared = new Random(number);
    }

    void run() {
      UserId rich = users.get(number % TwoProcessesFixture.RICH);
      UserId any = users.get(number % users.size());
      keyed("sure-" + number, plenty(rich, 1));
      keyed("scarce-" + number, scarce(any, shared));
      checkout(own("own"), scarce(users.get(random.nextInt(users.size())), random));
      checkout(own("named"), plenty(rich, 1).externalId("named-" + number));
      coupon(any);
      keyed("twisted-" + number, plenty(rich, 1 + till));
      payAndCancel(rich);
      another(any);
      topUp(any);
      if (number % 4 == 0) {
        ProductOptionId sku = skus.get(number % TwoProcessesFixture.SCARCE);
        add(
            own("stock"),
            () -> engine.catalog().adjustStock(sku, 1),
            option -> option.id().value());
      }
      add(own("expired"), () -> Outcome.accepted(engine.orders().expireUnpaid(5)), count -> count);
    }

    private String own(String kind) {
      return kind + "-" + number + "@" + till;
    }

    /** Of several options, in any order, of which there are not enough. */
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

    /** Of all options of which there are enough. */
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

    /** Both processes send it, under one key. */
    private void keyed(String name, Checkout cart) {
      order(name, () -> engine.orders().checkout(cart, name));
    }

    private CallResult order(String name, Callable<Outcome<Order>> call) {
      return add(name, call, order -> order.id().value());
    }

    private <T> CallResult add(String name, Callable<Outcome<T>> call, ToLongFunction<T> id) {
      CallResult one = CallResult.of(name, call, id);
      told.add(one);
      return one;
    }

    /** Both processes want the same coupon for the same user, and use it. */
    private void coupon(UserId user) {
      CouponId coupon = coupons.get(number % coupons.size());
      CallResult issued =
          add(
              "issued-" + number,
              () -> engine.coupons().issue(coupon, user, "issued-" + number),
              one -> one.id().value());
      if (issued.isAccepted()) {
        checkout(own("used"), plenty(user, 1).coupon(new IssuedCouponId(issued.id())));
      }
    }

    /**
     * Both processes place the same order; one pays it and the other cancels it, or nobody does.
     */
    private void payAndCancel(UserId user) {
      CallResult placed =
          order(
              "placed-" + number, () -> engine.orders().place(plenty(user, 1), "placed-" + number));
      if (placed.isAccepted() && number % 4 != 0) {
        var id = new OrderId(placed.id());
        boolean pays = number % 2 == till;
        order(
            own("ended"),
            () -> pays ? engine.orders().forUser(user).pay(id) : engine.orders().cancel(id));
      }
    }

    /** Pays or cancels what the user ordered last, in whichever process. */
    private void another(UserId user) {
      for (Order order : engine.orders().forUser(user).page(PageRequest.newestFirst(1)).items()) {
        boolean pays = random.nextInt(4) == 0;
        order(
            own("another"),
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
