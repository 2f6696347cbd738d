package io.orderingengine.contract.races;

import static io.orderingengine.order.OrderStatus.PAID;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Scenarios in which many callers race, each with its own assertions. After the race, a scenario
 * reopens the store, checks the stored rows, and audits the whole store.
 */
public final class RaceScenarios implements AutoCloseable {
  static final String SOLD_MATCHES_STOCK = "units sold = units taken from the stock";
  static final String COUPON_ONCE = "orders that use the one coupon";
  static final String SPENT_ONCE = "money spent of the one balance";
  static final String ISSUED_TO_LIMIT = "coupons issued = the limit";
  static final String ONE_ORDER = "orders made under the one key";
  static final String SAME_OUTCOME = "outcomes of the callers with the same key";
  static final String CANCELLED_ONCE = "stock and balance after the one cancellation";
  static final String EXPIRED_ONCE =
      "orders expired, as the callers counted and as the stock shows";
  static final String NO_DEADLOCK = "callers that failed";
  static final String ATOMIC_COMMITS = "reads that saw half of a transaction";
  static final String INCLUDES_OWN_INCREMENT =
      "returned values that lack the caller's own increment";

  static final String WITHIN_LIMIT = "units that the one customer has";
  static final String STOPPED_FOR_ALL = "coupons that can still be used after the stop";
  static final String NAMES_IN_ORDER = "item names, from oldest to newest";

  private static final int CALLERS = 64;
  private static final Duration DEFAULT_COMMAND_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The maximum number of times that one caller uses its coupon while waiting for the campaign to
   * be stopped.
   */
  private static final int MAX_USES = 500;

  private final StoreFixture fixture;
  private final ContractClock clock = new ContractClock(StoreContract.START);
  private OrderingStore store;
  private OrderingEngine engine;

  RaceScenarios(StoreFixture fixture) {
    this.fixture = fixture;
    store = fixture.open();
    engine = StoreContract.engine(store, clock);
  }

  @Override
  public void close() {
    engine.close();
    fixture.close();
  }

  private void reopen() {
    engine.close();
    store = fixture.open();
    engine = StoreContract.engine(store, clock);
  }

  private UserId user(long balance) {
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow().id();
  }

  private List<UserId> users(int count) {
    return IntStream.range(0, count).mapToObj(i -> user(1_000)).toList();
  }

  private List<ProductOptionId> options(int count, long stock) {
    NewProduct product = NewProduct.of("Acme", "Mug");
    for (int i = 0; i < count; i++) {
      product = product.option("colour " + i, Money.of(1), stock);
    }
    Product added = engine.catalog().add(product).orElseThrow();
    return added.options().stream().map(ProductOption::id).toList();
  }

  private long stock(ProductOptionId option) {
    return engine.catalog().findOption(option).orElseThrow().stock();
  }

  private <R extends Row> List<R> rows(Table<R> table) {
    return StoreInvariants.rows(store.queries(), table);
  }

  private static <T> long accepted(Collection<Outcome<T>> outcomes) {
    return outcomes.stream().filter(Outcome::isAccepted).count();
  }

  private static <T> List<T> all(List<List<T>> lists) {
    return lists.stream().flatMap(List::stream).toList();
  }

  /** Runs 64 callers that together order more units of one SKU than are in stock. */
  void oversellOneSku() {
    ProductOptionId sku = options(1, 200).get(0);
    List<UserId> users = users(CALLERS);
    List<Outcome<Order>> results =
        all(
            ConcurrentCallers.run(
                CALLERS,
                i ->
                    IntStream.rangeClosed(1, 3)
                        .mapToObj(
                            units ->
                                engine
                                    .orders()
                                    .checkout(Checkout.by(users.get(i)).item(sku, units)))
                        .toList()));
    reopen();
    long sold = rows(Table.ORDER_ITEMS).stream().mapToLong(OrderItemRow::quantity).sum();
    assertThat(sold).as(SOLD_MATCHES_STOCK).isEqualTo(200 - stock(sku)).isLessThanOrEqualTo(200);
    assertThat(rows(Table.ORDERS))
        .as("accepted checkouts = stored orders")
        .hasSize((int) accepted(results));
    assertThat(accepted(results)).as("some were refused").isPositive().isLessThan(results.size());
    StoreInvariants.assertHolds(store);
  }

  /**
   * Runs many checkouts by one customer for two options that share a purchase limit. The limit is
   * first two units, then three.
   */
  void exceedPurchaseLimit(int callers) {
    UserId ada = user(1_000_000);
    List<ProductOptionId> sizes = options(2, callers);
    IntFunction<Outcome<Order>> buy =
        i -> engine.orders().checkout(Checkout.by(ada).item(sizes.get(i % 2), 1));
    engine.catalog().limitPerCustomer(sizes, 2).orElseThrow();
    List<Outcome<Order>> results = ConcurrentCallers.run(callers, buy);
    assertThat(accepted(results)).as(WITHIN_LIMIT).isEqualTo(2);
    engine.catalog().limitPerCustomer(sizes, 3).orElseThrow();
    results.stream()
        .filter(Outcome::isAccepted)
        .forEach(order -> engine.orders().cancel(order.orElseThrow().id()).orElseThrow());
    List<Outcome<Order>> again = ConcurrentCallers.run(CALLERS, buy);
    reopen();
    assertThat(accepted(again)).as(WITHIN_LIMIT).isEqualTo(3);
    long left = sizes.stream().mapToLong(this::stock).sum();
    assertThat(2L * callers - left).as(WITHIN_LIMIT).isEqualTo(3);
    StoreInvariants.assertHolds(store);
  }

  /**
   * Stops a coupon campaign while 32 users are spending their coupons and 32 other users are
   * requesting one.
   */
  void stoppedCoupon() {
    List<UserId> users = users(CALLERS);
    ProductOptionId sku = options(1, CALLERS).get(0);
    CouponId coupon = engine.coupons().create(NewCoupon.of(Money.of(1), 99)).orElseThrow().id();
    List<UserId> holders = users.subList(0, CALLERS / 2);
    holders.forEach(user -> engine.coupons().issue(coupon, user).orElseThrow());
    List<Boolean> results =
        ConcurrentCallers.run(
            CALLERS + 1,
            i ->
                i == CALLERS
                    ? engine.coupons().stop(coupon).isAccepted()
                    : i < holders.size()
                        ? useUntilStopped(coupon, users.get(i), sku)
                        : engine.coupons().issue(coupon, users.get(i)).isAccepted());
    assertThat(results.get(CALLERS)).isTrue();
    reopen();
    assertThat(rows(Table.ISSUED_COUPONS))
        .as(STOPPED_FOR_ALL)
        .hasSizeGreaterThanOrEqualTo(holders.size())
        .allMatch(issued -> !issued.expiredAt().isAfter(clock.instant()));
    assertThat(users).as(STOPPED_FOR_ALL).noneMatch(user -> use(coupon, user, sku));
    StoreInvariants.assertHolds(store);
  }

  private boolean useUntilStopped(CouponId coupon, UserId user, ProductOptionId sku) {
    int uses = 0;
    while (uses < MAX_USES && use(coupon, user, sku)) {
      uses++;
    }
    return uses < MAX_USES;
  }

  /**
   * Checks out with the user's coupon, cancels the order to get the coupon back, and returns
   * whether the checkout was accepted.
   */
  private boolean use(CouponId coupon, UserId user, ProductOptionId sku) {
    Optional<Order> order =
        engine
            .coupons()
            .findIssued(coupon, user)
            .map(mine -> Checkout.by(user).item(sku, 1).coupon(mine.id()))
            .map(engine.orders()::checkout)
            .filter(Outcome::isAccepted)
            .map(Outcome::orElseThrow);
    order.ifPresent(used -> engine.orders().cancel(used.id()).orElseThrow());
    return order.isPresent();
  }

  /**
   * Renames a product repeatedly while eight callers keep ordering it. No caller may see an older
   * name after a newer one, and the renaming caller's next order must have the new name.
   */
  void renamedProduct() {
    ProductOptionId sku = options(1, 1_000_000).get(0);
    ProductId mug = engine.catalog().findOption(sku).orElseThrow().productId();
    List<UserId> users = IntStream.range(0, 9).mapToObj(i -> user(1_000_000)).toList();
    renameAndOrder(mug, 0, users.get(8), sku);
    var isRenaming = new AtomicBoolean(true);
    List<List<String>> results =
        ConcurrentCallers.run(
            users.size(),
            i ->
                i < 8
                    ? namesOfOrders(users.get(i), sku, isRenaming)
                    : renameRepeatedly(isRenaming, mug, users.get(i), sku));
    assertThat(results).as(NAMES_IN_ORDER).allSatisfy(names -> assertThat(names).isSorted());
    reopen();
    StoreInvariants.assertHolds(store);
  }

  /**
   * Renames the product and then orders it. Returns two names: the expected item name and the name
   * in the order. Newer names sort after older names, so the list is out of order if the order has
   * a stale name.
   */
  private List<String> renameAndOrder(ProductId mug, int number, UserId user, ProductOptionId sku) {
    String name = "Mug %06d".formatted(number);
    engine.catalog().rename(mug, name).orElseThrow();
    return List.of("Acme " + name + ", colour 0", nameOfOrder(user, sku));
  }

  private List<String> renameRepeatedly(
      AtomicBoolean isRenaming, ProductId mug, UserId user, ProductOptionId sku) {
    try {
      return IntStream.rangeClosed(1, 40)
          .mapToObj(number -> renameAndOrder(mug, number, user, sku))
          .flatMap(List::stream)
          .toList();
    } finally {
      isRenaming.set(false);
    }
  }

  private String nameOfOrder(UserId user, ProductOptionId sku) {
    Order order = engine.orders().checkout(Checkout.by(user).item(sku, 1)).orElseThrow();
    return order.items().get(0).name();
  }

  private List<String> namesOfOrders(UserId user, ProductOptionId sku, AtomicBoolean isRenaming) {
    List<String> names = new ArrayList<>();
    while (isRenaming.get()) {
      names.add(nameOfOrder(user, sku));
    }
    return names;
  }

  /** Runs 64 checkouts that all use the same issued coupon. */
  void spendSameCoupon() {
    UserId ada = user(1_000_000);
    List<ProductOptionId> options = options(CALLERS, 1);
    CouponId coupon = engine.coupons().create(NewCoupon.of(Money.of(1), 1)).orElseThrow().id();
    IssuedCouponId mine = engine.coupons().issue(coupon, ada).orElseThrow().id();
    List<Outcome<Order>> results =
        ConcurrentCallers.run(
            CALLERS,
            i -> engine.orders().checkout(Checkout.by(ada).item(options.get(i), 1).coupon(mine)));
    reopen();
    List<OrderRow> using =
        rows(Table.ORDERS).stream().filter(order -> order.issuedCouponId() != null).toList();
    assertThat(using).as(COUPON_ONCE).hasSize(1);
    assertThat(accepted(results)).as(COUPON_ONCE).isEqualTo(1);
    StoreInvariants.assertHolds(store);
  }

  /** Runs 64 checkouts against a balance that can pay for only ten. */
  void overdrawBalance() {
    UserId ada = user(10);
    List<ProductOptionId> options = options(CALLERS, 1);
    List<Outcome<Order>> results =
        ConcurrentCallers.run(
            CALLERS, i -> engine.orders().checkout(Checkout.by(ada).item(options.get(i), 1)));
    reopen();
    long spent = rows(Table.ORDERS).stream().mapToLong(OrderRow::paymentAmount).sum();
    long left = engine.balances().find(ada).orElseThrow().amount().amount();
    assertThat(List.of(spent, left)).as(SPENT_ONCE).isEqualTo(List.of(10L, 0L));
    assertThat(accepted(results)).as(SPENT_ONCE).isEqualTo(10);
    StoreInvariants.assertHolds(store);
  }

  /**
   * Lets {@code people} users race for 100 coupons. Each user sends the request twice with the same
   * idempotency key.
   */
  void firstComeFirstServed(int people) {
    CouponId coupon = engine.coupons().create(NewCoupon.of(Money.of(1), 100)).orElseThrow().id();
    List<UserId> users = users(people);
    var next = new AtomicInteger();
    List<Outcome<IssuedCoupon>> results =
        all(ConcurrentCallers.run(CALLERS, i -> issueAll(coupon, users, next)));
    reopen();
    List<IssuedCouponRow> issued = rows(Table.ISSUED_COUPONS);
    assertThat(issued).as(ISSUED_TO_LIMIT).hasSize(100);
    assertThat(issued.stream().map(IssuedCouponRow::userId).distinct()).hasSize(100);
    assertThat(accepted(results)).as("accepted requests, two per issued coupon").isEqualTo(200);
    assertThat(results).hasSize(2 * people);
    StoreInvariants.assertHolds(store);
  }

  private List<Outcome<IssuedCoupon>> issueAll(
      CouponId coupon, List<UserId> users, AtomicInteger next) {
    List<Outcome<IssuedCoupon>> results = new ArrayList<>();
    for (int i = next.getAndIncrement(); i < users.size(); i = next.getAndIncrement()) {
      results.add(engine.coupons().issue(coupon, users.get(i), "k"));
      results.add(engine.coupons().issue(coupon, users.get(i), "k"));
    }
    return results;
  }

  /**
   * Runs 64 identical checkouts with the same idempotency key. Every caller must get the same
   * order, and none may be rejected as out of stock.
   */
  void sameKey(long stock) {
    UserId ada = user(1_000);
    Checkout cart = Checkout.by(ada).item(options(1, stock).get(0), 1);
    reopen(); // empties the row cache, so that the engine must read from the store
    List<Outcome<Order>> results =
        ConcurrentCallers.run(CALLERS, i -> engine.orders().checkout(cart, "cart-17"));
    reopen();
    assertThat(rows(Table.ORDERS)).as(ONE_ORDER).hasSize(1);
    Order order = engine.orders().forUser(ada).findByKey("cart-17").orElseThrow();
    assertThat(results).as(SAME_OUTCOME).containsOnly(Outcome.accepted(order));
    StoreInvariants.assertHolds(store);
  }

  /**
   * Runs 64 callers that top up the same balance and add stock to the same option. Checks the
   * balances and stock levels that the calls return.
   */
  void returnedCounters() {
    UserId ada = user(0);
    ProductOptionId sku = options(1, 0).get(0);
    List<Long> balances = all(ConcurrentCallers.run(CALLERS, i -> tenTimes(() -> topUp(ada))));
    List<Long> stocks = all(ConcurrentCallers.run(CALLERS, i -> tenTimes(() -> adjust(sku))));
    reopen();
    assertIncludesOwnIncrement(
        balances, engine.balances().find(ada).orElseThrow().amount().amount());
    assertIncludesOwnIncrement(stocks, stock(sku));
    StoreInvariants.assertHolds(store);
  }

  private static List<Long> tenTimes(Supplier<Long> call) {
    return Stream.generate(call).limit(10).toList();
  }

  private long topUp(UserId user) {
    return engine.balances().topUp(user, Money.of(1)).orElseThrow().amount().amount();
  }

  private long adjust(ProductOptionId option) {
    return engine.catalog().adjustStock(option, 1).orElseThrow().stock();
  }

  /**
   * Asserts that each result includes its caller's own increment. After sorting, the nth result
   * must be at least n, and the largest result must equal {@code last}.
   */
  private static void assertIncludesOwnIncrement(List<Long> results, long last) {
    List<Long> ascending = results.stream().sorted().toList();
    assertThat(IntStream.range(0, results.size()).filter(i -> ascending.get(i) < i + 1))
        .as(INCLUDES_OWN_INCREMENT)
        .isEmpty();
    assertThat(ascending.get(results.size() - 1))
        .as(INCLUDES_OWN_INCREMENT)
        .isEqualTo(last)
        .isEqualTo(results.size());
  }

  /**
   * Races 32 payments against 32 cancellations of the same order. Repeats the race for 16 orders.
   */
  void cancelAgainstPay() {
    UserId ada = user(1_000);
    ProductOptionId sku = options(1, 10).get(0);
    for (int round = 0; round < 16; round++) {
      Order order = engine.orders().place(Checkout.by(ada).item(sku, 3)).orElseThrow();
      List<Outcome<Order>> results =
          ConcurrentCallers.run(CALLERS, i -> payOrCancel(i, order.id()));
      assertCancelledOnce(order.id(), results);
    }
    reopen();
    long balance = engine.balances().find(ada).orElseThrow().amount().amount();
    assertThat(List.of(stock(sku), balance)).as(CANCELLED_ONCE).isEqualTo(List.of(10L, 1_000L));
    StoreInvariants.assertHolds(store);
  }

  private Outcome<Order> payOrCancel(int caller, OrderId order) {
    return caller % 2 == 0 ? engine.orders().pay(order) : engine.orders().cancel(order);
  }

  private void assertCancelledOnce(OrderId id, List<Outcome<Order>> results) {
    Order order = engine.orders().find(id).orElseThrow();
    boolean paid = order.payment().paidAt() != null;
    assertThat(accepted(results)).as(CANCELLED_ONCE).isEqualTo(paid ? 2 : 1);
    assertThat(order.status()).as(CANCELLED_ONCE).isEqualTo(OrderStatus.CANCELLED);
    assertThat(order.payment().status())
        .as(CANCELLED_ONCE)
        .isEqualTo(paid ? PaymentStatus.REFUNDED : PaymentStatus.CANCELLED);
  }

  /** Runs four callers that expire the same 200 unpaid orders. */
  void concurrentExpiry() {
    UserId ada = user(0);
    ProductOptionId sku = options(1, 200).get(0);
    for (int i = 0; i < 200; i++) {
      engine.orders().place(Checkout.by(ada).item(sku, 1)).orElseThrow();
    }
    clock.advance(StoreContract.UNPAID_FOR);
    List<Integer> results = ConcurrentCallers.run(4, i -> expireAll());
    reopen();
    long expired = results.stream().mapToLong(Integer::longValue).sum();
    assertThat(List.of(expired, stock(sku))).as(EXPIRED_ONCE).isEqualTo(List.of(200L, 200L));
    StoreInvariants.assertHolds(store);
  }

  /**
   * Runs the expiry task until no overdue order is left, and returns the number that this caller
   * expired. One run is not enough, because it may find only orders that another caller has just
   * expired.
   */
  private int expireAll() {
    int expired = 0;
    while (!store.queries().expiredOrders(clock.instant(), 1).isEmpty()) {
      expired += StoreContract.expire(engine);
    }
    return expired;
  }

  /**
   * Runs 64 callers that buy multi-line carts with the lines in random order, which must not
   * deadlock.
   */
  void shuffledCarts() {
    List<ProductOptionId> options = options(8, 300);
    List<UserId> users = users(CALLERS);
    List<Outcome<Order>> results =
        all(ConcurrentCallers.run(CALLERS, i -> buyShuffled(users.get(i), options, new Random(i))));
    reopen();
    long sold = rows(Table.ORDER_ITEMS).stream().mapToLong(OrderItemRow::quantity).sum();
    long left = options.stream().mapToLong(this::stock).sum();
    assertThat(sold).as(SOLD_MATCHES_STOCK).isEqualTo(8 * 300 - left);
    assertThat(accepted(results)).as("some were refused").isPositive().isLessThan(results.size());
    StoreInvariants.assertHolds(store);
  }

  private List<Outcome<Order>> buyShuffled(
      UserId user, List<ProductOptionId> options, Random random) {
    List<Outcome<Order>> results = new ArrayList<>();
    for (int order = 0; order < 10; order++) {
      List<ProductOptionId> shuffled = new ArrayList<>(options);
      Collections.shuffle(shuffled, random);
      Checkout cart = Checkout.by(user);
      for (ProductOptionId option : shuffled.subList(0, 2 + random.nextInt(7))) {
        cart = cart.item(option, 1);
      }
      results.add(checkoutDespiteLateSellOut(cart));
    }
    return results;
  }

  /**
   * Repeats a checkout whose option sold out while it waited for locks. On a busy machine, that
   * wait can outlast the command timeout, after which the engine does not decide again.
   */
  private Outcome<Order> checkoutDespiteLateSellOut(Checkout cart) {
    long start = System.nanoTime();
    try {
      return engine.orders().checkout(cart);
    } catch (StoreGuardException conflict) {
      boolean isLate = System.nanoTime() - start >= DEFAULT_COMMAND_TIMEOUT.toNanos();
      boolean isFirstAttempt = conflict.getSuppressed().length == 0;
      if (!isLate || !isFirstAttempt) {
        throw conflict;
      }
      return engine.orders().checkout(cart);
    }
  }

  /**
   * Runs two readers that look for partial commits while four writers place, pay and cancel orders.
   * Each order has equal quantities of two options. The writers continue until each reader has seen
   * the stock change.
   */
  void readersAmongWriters() {
    List<ProductOptionId> pair = options(2, 1_000_000);
    List<UserId> users = IntStream.range(0, 4).mapToObj(i -> user(1_000_000)).toList();
    var writing = new AtomicInteger(users.size());
    var moved = new CountDownLatch(2);
    List<List<String>> seen =
        ConcurrentCallers.run(
            users.size() + 2,
            i ->
                i < users.size()
                    ? buyPairs(users.get(i), pair, writing, moved)
                    : read(pair.get(0), users.get(0), writing, moved));
    assertThat(all(seen)).as(ATOMIC_COMMITS).isEmpty();
    assertThat(moved.getCount()).as("readers that did not see the stock move").isZero();
    reopen();
    StoreInvariants.assertHolds(store);
  }

  private List<String> buyPairs(
      UserId user, List<ProductOptionId> pair, AtomicInteger writing, CountDownLatch moved) {
    try {
      for (int i = 0; i < 60 || (moved.getCount() > 0 && i < 20_000); i++) {
        Checkout cart = Checkout.by(user).item(pair.get(0), 1).item(pair.get(1), 1);
        OrderId order = engine.orders().place(cart).orElseThrow().id();
        engine.orders().pay(order).orElseThrow();
        if (i % 2 == 0) {
          engine.orders().cancel(order).orElseThrow();
        }
      }
      return List.of();
    } finally {
      writing.decrementAndGet();
    }
  }

  private List<String> read(
      ProductOptionId option, UserId user, AtomicInteger writing, CountDownLatch moved) {
    var torn = new ArrayList<String>();
    ProductId product = engine.catalog().findOption(option).orElseThrow().productId();
    long first = stock(option);
    boolean hasMoved = false;
    do {
      List<ProductOption> both = engine.catalog().find(product).orElseThrow().options();
      if (both.get(0).stock() != both.get(1).stock()) {
        torn.add("unequal stocks " + both);
      }
      orders(user).stream()
          .filter(RaceScenarios::isTorn)
          .forEach(order -> torn.add("torn " + order));
      if (!hasMoved && both.get(0).stock() != first) {
        hasMoved = true;
        moved.countDown();
      }
    } while (writing.get() > 0 && torn.size() < 10);
    if (!hasMoved && !torn.isEmpty()) {
      moved.countDown();
    }
    return torn;
  }

  private List<Order> orders(UserId user) {
    return engine.orders().forUser(user).page(OrderQuery.all(), PageRequest.newestFirst(5)).items();
  }

  private static boolean isTorn(Order order) {
    boolean fits =
        switch (order.status()) {
          case PLACED -> order.payment().status() == PaymentStatus.PENDING;
          case PAID -> order.payment().status() == PaymentStatus.PAID;
          case CANCELLED -> order.payment().status() == PaymentStatus.REFUNDED;
        };
    return !fits || order.items().size() != 2;
  }
}
