package io.orderingengine.jdbi.transaction;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL_PLAIN_URL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_READ_COMMITTED;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.jdbi.joined.TransactionalShopFixture;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.CustomerLimitRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** Steps through concurrent transactions on InnoDB, none of which may deadlock. */
class InnoDbLockOrderTest {
  /** InnoDB refreshes its list of transactions only if nobody has read the list for 100 ms. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(120);

  private final DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
  private final List<Transaction> transactions = new ArrayList<>();
  private TransactionalShopFixture shop;
  private UserId ada;
  private ProductOptionId mug;

  private void open(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    ada = shop.user(1_000);
    mug = shop.option(10).id();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void doubleClickPlacesAndThenChangesTheUser(DatabaseKind kind) {
    open(kind);
    changeUserAfterEach(place(cart(mug), "a"), place(cart(mug), "a"));
    assertThat(shop.rows(Table.ORDERS)).hasSize(1);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void doubleClickPlacesAndThenChangesTheUserAtReadCommitted(DatabaseKind kind) {
    open(kind);
    definition.setIsolationLevel(ISOLATION_READ_COMMITTED);
    changeUserAfterEach(place(cart(mug), "a"), place(cart(mug), "a"));
    assertThat(shop.rows(Table.ORDERS)).hasSize(1);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void doubleClickChangesMetadataAndThenTheUser(DatabaseKind kind) {
    open(kind);
    OrderId id = shop.engine.orders().place(cart(mug)).orElseThrow().id();
    Runnable wrap =
        () -> shop.engine.orders().changeMetadata(id, Map.of("gift", "yes")).orElseThrow();
    changeUserAfterEach(wrap, wrap);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void cartsWithACommonOptionThenChangeTheUser(DatabaseKind kind) {
    open(kind);
    changeUserAfterEach(place(cart(mug), "a"), place(cart(mug).item(shop.option(1).id(), 1), "b"));
    assertThat(shop.rows(Table.ORDERS)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void cartsPaidFromTheBalanceThenChangeTheUser(DatabaseKind kind) {
    open(kind);
    Checkout other = cart(shop.option(1).id());
    changeUserAfterEach(
        () -> shop.engine.orders().checkout(cart(mug)).orElseThrow(),
        () -> shop.engine.orders().checkout(other).orElseThrow());
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void doubleClickWaitsForAPriceChange(DatabaseKind kind) {
    open(kind);
    begin().run(() -> shop.engine.catalog().changePrice(mug, Money.of(90)).orElseThrow());
    begin().run(place(cart(mug), "a"));
    begin().run(place(cart(mug), "a"));

    commitAll();

    assertThat(shop.rows(Table.ORDERS)).hasSize(1);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void differentCartsWaitForAChangeOfTheUser(DatabaseKind kind) {
    open(kind);
    Checkout other = cart(shop.option(1).id());
    begin().run(this::changeUser);
    begin().run(place(cart(mug), "a"));
    begin().run(place(other, "b"));

    commitAll();

    assertThat(shop.rows(Table.ORDERS)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void userWhoIsNewerThanTheSnapshotIsLockedAfterTheOption(DatabaseKind kind) {
    open(kind);
    Transaction stale = begin();
    ada = shop.user(0);
    Transaction current = begin();
    current.run(() -> shop.engine.catalog().changePrice(mug, Money.of(90)).orElseThrow());
    stale.run(place(cart(mug), "a"));
    current.run(place(cart(mug), "b"));
    current.run(this::changeUser);

    commitAll();
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void doubleClickChangesAUserWhoIsNewerThanTheSnapshot(DatabaseKind kind) {
    open(kind);
    List<Transaction> clicks = List.of(begin(), begin());
    ada = shop.user(0);
    begin().run(place(cart(mug), "a"));
    clicks.forEach(click -> click.run(this::changeUser));

    commitAll();
  }

  /** The payment's balance entry references the coupon, which the cancellation restores. */
  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void paymentMeetsCancellationOfAnOrderWithACoupon(DatabaseKind kind) {
    open(kind);
    definition.setIsolationLevel(ISOLATION_READ_COMMITTED);
    OrderId id = placeWithCoupon();

    begin().run(restock(mug));
    begin().run(() -> shop.engine.orders().cancel(id).orElseThrow());
    begin().run(() -> shop.engine.orders().pay(id).orElseThrow());
    commitAll();

    assertThat(shop.engine.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(1_000));
  }

  /** A payment that waits for the order must not hold the coupon. */
  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void paymentMeetsChangeAndCancellationOfAnOrderWithACoupon(DatabaseKind kind) {
    open(kind);
    OrderId id = placeWithCoupon();
    Transaction operator = begin();

    operator.run(() -> shop.engine.orders().changeMetadata(id, Map.of("a", "b")).orElseThrow());
    begin().run(() -> assertThat(shop.engine.orders().pay(id).isAccepted()).isFalse());
    operator.run(() -> shop.engine.orders().cancel(id).orElseThrow());
    commitAll();

    assertThat(shop.engine.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(1_000));
  }

  private OrderId placeWithCoupon() {
    IssuedCouponId coupon = shop.engine.coupons().issue(shop.coupon(1), ada).orElseThrow().id();
    return shop.engine.orders().place(cart(mug).coupon(coupon)).orElseThrow().id();
  }

  /** The first cart's counter references the mug, which the second cart holds while it waits. */
  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void cartMeetsCartWithTwoOptionsOfASharedLimit(DatabaseKind kind) {
    open(kind);
    ProductOptionId cup = shop.option(10).id();
    shop.engine.catalog().limitPerCustomer(List.of(mug, cup), 2).orElseThrow();
    Checkout both = Checkout.by(shop.user(0)).item(mug, 1).item(cup, 1);
    Transaction first = begin();

    first.run(restock(cup));
    begin().run(place(both, "a"));
    first.run(place(cart(cup), "b"));
    commitAll();

    assertThat(shop.rows(Table.CUSTOMER_LIMITS)).hasSize(2);
  }

  /** The stock history of discarded units references their option, so it is locked first. */
  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void discardedParcelHoldsNoOrderWhileItWaitsForItsOption(DatabaseKind kind) {
    open(kind);
    OrderId id = shop.engine.orders().place(cart(mug)).orElseThrow().id();
    shop.engine.orders().acceptUnpaid(id).orElseThrow();
    shop.engine.orders().ship(id).orElseThrow();
    Transaction operator = begin();

    operator.run(restock(mug));
    begin().run(() -> shop.engine.orders().withoutRestocking().returnUnpaid(id).orElseThrow());
    String lock =
        "SELECT id FROM %sorder WHERE id = %s FOR UPDATE".formatted(shop.tables.prefix(), id);
    operator.run(() -> shop.jdbc.queryForList(lock));
    commitAll();

    assertThat(shop.engine.orders().find(id).orElseThrow().status())
        .isEqualTo(OrderStatus.CANCELLED);
  }

  /** The second transaction's snapshot lacks the counter, so its unchecked insert fails first. */
  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void orphanRowIsRefusedAfterAnUncheckedInsert(DatabaseKind kind) {
    open(kind);
    ProductOptionId cup = shop.option(10).id();
    shop.engine.catalog().limitPerCustomer(List.of(mug, cup), 2).orElseThrow();
    String orphan =
        "INSERT INTO %scustomer_limit (id, user_id, product_detail_id, most_units, units_left,"
                .formatted(shop.tables.prefix())
            + " created_at, modified_at) VALUES (-1, %s, -1, 1, 1, NOW(), NOW())".formatted(ada);
    Runnable placeAndInsert =
        () -> {
          shop.engine.orders().place(cart(cup)).orElseThrow();
          assertThatThrownBy(() -> shop.jdbc.update(orphan))
              .hasMessageContaining("a foreign key constraint fails");
        };

    List<Transaction> both = List.of(begin(), begin());
    both.forEach(each -> each.run(placeAndInsert));
    commitAll();

    assertThat(shop.rows(Table.CUSTOMER_LIMITS))
        .map(CustomerLimitRow::unitsLeft)
        .containsExactly(0L);
  }

  /** A new counter references the limit's first option, which a waiting cart must not lock. */
  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void cartsHaveOneOptionEachOfASharedLimit(DatabaseKind kind) {
    open(kind);
    ProductOptionId cup = shop.option(10).id();
    shop.engine.catalog().limitPerCustomer(List.of(mug, cup), 1).orElseThrow();
    Checkout secondCup = Checkout.by(shop.user(0)).item(cup, 1);
    Checkout firstMug = Checkout.by(shop.user(0)).item(mug, 1);
    Transaction delivery = begin();

    delivery.run(restock(cup));
    begin().run(place(secondCup, "a"));
    begin().run(place(firstMug, "b"));
    delivery.run(place(cart(cup), "c"));
    commitAll();

    assertThat(shop.rows(Table.CUSTOMER_LIMITS)).hasSize(3);
  }

  /** The first cart fails its guard of the mug, and must not go on to lock the cup. */
  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void cartsOfTwoOptionsMeetAPriceChangeAtReadCommitted(DatabaseKind kind) {
    open(kind);
    definition.setIsolationLevel(ISOLATION_READ_COMMITTED);
    ProductOptionId cup = shop.option(10).id();
    Transaction topUp = begin();
    Transaction delivery = begin();
    Transaction second = begin();

    topUp.run(() -> shop.engine.balances().topUp(ada, Money.of(1)).orElseThrow());
    delivery.run(restock(cup));
    begin().run(() -> shop.engine.orders().checkout(cart(mug).item(cup, 1)).orElseThrow());
    shop.otherProcess.catalog().changePrice(mug, Money.of(90)).orElseThrow();
    topUp.finish(/* commits= */ true);
    second.run(place(Checkout.by(shop.user(0)).item(mug, 1).item(cup, 1), "b"));
    commitAll();

    assertThat(shop.rows(Table.ORDERS)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void firstAnnouncementsWaitForOneThatIsRolledBack(DatabaseKind kind) {
    open(kind);
    List<Transaction> all = List.of(begin(), begin(), begin());

    for (Transaction each : all) {
      ProductOptionId lp = shop.option(0).id();
      each.run(() -> shop.engine.catalog().adjustIncoming(lp, 5, "po " + lp).orElseThrow());
    }
    all.get(0).finish(/* commits= */ false);
    commitAll();

    assertThat(shop.rows(Table.INCOMING_STOCK)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void feedsCountTwoOptionsAndThenAnnounceTheirFirstUnits(DatabaseKind kind) {
    open(kind);
    Catalog catalog = shop.engine.catalog();
    Map<ProductOptionId, Transaction> feeds = Map.of(shop.option(0).id(), begin(), mug, begin());

    feeds.forEach(
        (option, feed) -> feed.run(() -> catalog.setStockOnHand(option, 1).orElseThrow()));
    feeds.forEach(
        (option, feed) -> feed.run(() -> catalog.setStockLevel(option, 1, 5, null).orElseThrow()));
    commitAll();

    assertThat(shop.rows(Table.INCOMING_STOCK)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void feedsSendRepeatedAndNewFilesOfTwoOptions(DatabaseKind kind) {
    open(kind);
    Catalog catalog = shop.engine.catalog();
    var newest = shop.option(0);
    Instant first = newest.createdAt().plusMillis(1);
    Map<ProductOptionId, Transaction> feeds = Map.of(newest.id(), begin(), mug, begin());
    for (ProductOptionId option : feeds.keySet()) {
      shop.otherProcess.catalog().setStockOnHand(option, 1, first).orElseThrow();
    }

    for (int file : new int[] {0, 1, 0, 2}) {
      Instant at = first.plusMillis(file);
      feeds.forEach(
          (option, feed) ->
              feed.run(() -> catalog.setStockOnHand(option, 1 + file, at).orElseThrow()));
    }
    commitAll();

    assertThat(feeds.keySet())
        .allSatisfy(id -> assertThat(catalog.stockLevel(id).orElseThrow().onHand()).isEqualTo(3));
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void firstPaymentsWaitForOneThatIsRolledBack(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    ada = shop.user(0);
    List<Order> orders =
        Stream.generate(() -> shop.engine.orders().place(cart(shop.option(1).id())).orElseThrow())
            .limit(3)
            .toList();

    for (Order order : orders) {
      PaymentEvent payment = PaymentEvent.received("pi_" + order.id(), order.toPay());
      begin().run(() -> shop.engine.payments().record(order.id(), payment).orElseThrow());
    }
    transactions.get(0).finish(/* commits= */ false);
    commitAll();

    assertThat(shop.rows(Table.OUTSIDE_PAYMENTS)).hasSize(2);
  }

  /** The buyer holds her order, and then wants the option that is being counted. */
  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void countsLockNoOrders(DatabaseKind kind) {
    open(kind);
    OrderId id = shop.engine.orders().place(cart(mug)).orElseThrow().id();
    Catalog catalog = shop.engine.catalog();
    Transaction buyer = begin();
    Transaction feed = begin();

    buyer.run(() -> shop.engine.orders().pay(id).orElseThrow());
    feed.run(() -> catalog.setStockOnHand(mug, 8).orElseThrow());
    feed.run(() -> catalog.changePrice(mug, Money.of(90)).orElseThrow());
    feed.run(() -> catalog.setStockLevel(mug, 7, 5, null).orElseThrow());
    buyer.run(place(cart(mug), "b"));
    commitAll();

    assertThat(catalog.stockLevel(mug)).contains(new StockLevel(mug, 7, 2, 10, 0));
  }

  private Runnable restock(ProductOptionId option) {
    return () -> shop.engine.catalog().adjustStock(option, 1).orElseThrow();
  }

  private Checkout cart(ProductOptionId option) {
    return Checkout.by(ada).item(option, 1).metadata("address", "1 Main Street");
  }

  private Runnable place(Checkout cart, String key) {
    return () -> shop.engine.orders().place(cart, key).orElseThrow();
  }

  private void changeUser() {
    shop.engine.users().change(ada, "Ada King", "ada@example.org").orElseThrow();
  }

  private void changeUserAfterEach(Runnable first, Runnable second) {
    begin().run(first);
    begin().run(second);
    transactions.forEach(each -> each.run(this::changeUser));
    commitAll();
    assertThat(shop.engine.users().find(ada).orElseThrow().name()).isEqualTo("Ada King");
  }

  private Transaction begin() {
    var transaction = new Transaction();
    transactions.add(transaction);
    transaction.run(transaction::takeSnapshot);
    return transaction;
  }

  private void commitAll() {
    var ends = transactions.stream().map(Transaction::end).toArray(CompletableFuture<?>[]::new);
    assertThat(CompletableFuture.allOf(ends)).succeedsWithin(Duration.ofMinutes(2));
  }

  /** A transaction of the application, on its own thread. */
  private final class Transaction {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final DataSourceTransactionManager manager =
        new DataSourceTransactionManager(shop.tables.dataSource());
    private CompletableFuture<Void> steps = CompletableFuture.completedFuture(null);
    private TransactionStatus status;
    private volatile long session = -1;

    void takeSnapshot() {
      status = manager.getTransaction(definition);
      session = number("SELECT CONNECTION_ID()");
      assertThat(shop.engine.users().find(ada)).isPresent();
    }

    /** Appends a step, and returns once it has ended or the transaction waits for a lock. */
    void run(Runnable step) {
      CompletableFuture<Void> all = steps.thenRunAsync(step, thread);
      steps = all;
      Waits.await("the step ends or waits for a lock")
          .pollDelay(Duration.ofMillis(20))
          .pollInterval(POLL_INTERVAL)
          .until(() -> all.isDone() || isWaiting());
    }

    /** Ends the transaction before the others. */
    void finish(boolean commits) {
      run(commits ? () -> {} : status::setRollbackOnly);
      transactions.remove(this);
      assertThat(end()).succeedsWithin(Duration.ofMinutes(2));
    }

    private boolean isWaiting() {
      String waiting =
          "SELECT COUNT(*) FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'";
      return number(waiting + " AND trx_mysql_thread_id = " + session) > 0;
    }

    private long number(String query) {
      return shop.jdbc.queryForList(query, Long.class).get(0);
    }

    CompletableFuture<Void> end() {
      return steps.whenCompleteAsync(
          (unused, failure) -> {
            thread.shutdown();
            if (failure == null) {
              manager.commit(status);
            } else {
              manager.rollback(status);
            }
          },
          thread);
    }
  }
}
