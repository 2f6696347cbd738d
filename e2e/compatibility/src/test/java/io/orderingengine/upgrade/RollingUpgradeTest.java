package io.orderingengine.upgrade;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static io.orderingengine.upgrade.CardShopDriver.PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.upgrade.FakeCardProvider.Webhook;
import io.orderingengine.value.Money;
import io.orderingengine.value.UpgradeNotFinished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Tests a rolling upgrade: the previous release, loaded from its jars, shares a database with this
 * version. The fake provider's records show whether all amounts are correct.
 */
@Tag("everything")
class RollingUpgradeTest {
  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();
  private final List<CardShopDriver> running = new ArrayList<>();

  /**
   * A pool that keeps its connections, and therefore their prepared statements, across the upgrade.
   */
  private final HikariDataSource database = new HikariDataSource();

  private CardShopDriver older;
  private CardShopDriver newer;

  @AfterEach
  void stop() {
    running.forEach(CardShopDriver::close);
    database.close();
  }

  private void startOlder(DatabaseKind kind) {
    database.setDataSource(kind.newDatabase());
    database.setMinimumIdle(1);
    older = started(Release.PREVIOUS.start(database, clock));
  }

  private void startBoth(DatabaseKind kind) {
    startOlder(kind);
    newer = started(new PaymentsApiShopDriver(database, clock));
  }

  private CardShopDriver started(CardShopDriver shop) {
    running.add(shop);
    return shop;
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL})
  void previousReleaseKeepsSellingDuringAndAfterUpgrade(DatabaseKind kind) {
    startOlder(kind);
    for (int i = 0; i < 6; i++) { // pgjdbc prepares a statement on its fifth use
      sellAndRefund(older);
    }
    long owedBefore = paidOrder(older);
    older.refund(owedBefore, 400);

    var upgrade = CompletableFuture.runAsync(() -> Schema.in(database).migrate());
    do {
      sellAndRefund(older);
    } while (!upgrade.isDone());
    upgrade.join();

    assertThat(SchemaTestSupport.versions(database))
        .isEqualTo(SchemaTestSupport.versionsUpTo(SchemaTestSupport.NEWEST));
    newer = started(new PaymentsApiShopDriver(database, clock));
    sellAndRefund(older);
    sellAndRefund(newer);
    older.close();
    older = started(Release.PREVIOUS.start(database, clock));
    sellAndRefund(older);
    assertSettled(owedBefore, PRICE - 400, 400);
    assertAuditsAreClean();
  }

  private void sellAndRefund(CardShopDriver shop) {
    long order = paidOrder(shop);
    shop.checkout("after " + order);
    shop.refund(order, 300);
    shop.sendRefunds(provider);
    assertThat(provider.held(order)).isEqualTo(PRICE - 300);
  }

  /**
   * Runs all cases in one database, because creating a database takes longer than all cases
   * together.
   */
  @OnEachDatabase(
      value = {POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void eachVersionFinishesTheOthersWork(DatabaseKind kind) {
    startBoth(kind);

    inBothDirections(this::eventsAreDeliveredOnceAndInOrder);
    inBothDirections(this::latePaymentOfExpiredOrderIsRefunded);
    inBothDirections(this::refundIsSentOnceByOtherVersion);
    inBothDirections(this::lostResponseIsResolvedByOtherVersion);
    inBothDirections(this::dashboardRefundCountsOnce);
    inBothDirections(this::failedRefundIsSentAgainOnce);
    inBothDirections(this::chargebackAndReinstatementCountOnce);
    inBothDirections(this::partialReinstatementLeavesTheRestDue);
    inBothDirections(this::leaseExcludesTheOtherSender);
    inBothDirections(this::chargebackIsCountedOnceIfItArrivesBeforePayment);
    assertAuditsAreClean();
  }

  @OnEachDatabase(
      value = {POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void concurrentRetriesOnBothVersionsCreateOneOrderPerKey(DatabaseKind kind) {
    startBoth(kind);
    List<String> keys = IntStream.range(0, 20).mapToObj(i -> "cart " + i).toList();
    assertThat(older.checkout("first")).isEqualTo(newer.checkout("first"));

    var ofOlder = CompletableFuture.supplyAsync(() -> keys.stream().map(older::checkout).toList());
    List<Long> ofNewer = keys.stream().map(newer::checkout).toList();

    assertThat(ofOlder.join()).isEqualTo(ofNewer).doesNotHaveDuplicates();
    assertThat(TestSql.query(database, "SELECT COUNT(*) FROM ordering_order"))
        .containsExactly("21");
    assertAuditsAreClean();
  }

  @OnEachDatabase({H2, POSTGRESQL, MARIADB, MYSQL})
  void newFeaturesWaitUntilThePreviousReleaseCannotStart(DatabaseKind kind) {
    startOlder(kind);
    OrderId order = OrderId.of(older.checkout("mug"));
    var upgraded = new PaymentsApiShopDriver(database, clock);
    started(upgraded);
    Orders orders = upgraded.engine.orders();
    NewEdit express = NewEdit.empty().addFee(Money.of(300));
    assertThat(orders.edit(order, express, "k").rejection()).contains(new UpgradeNotFinished(17));
    NewCoupon stackable = NewCoupon.percent(10, 1).stackLevel(1);
    assertThat(upgraded.engine.coupons().create(stackable).rejection())
        .contains(new UpgradeNotFinished(17));
    assertThat(TestSql.query(database, "SELECT MAX(version) FROM ordering_schema_version"))
        .as("the version that keeps older releases from starting")
        .containsExactly("16");
    older.close();

    Schema.in(database).finishUpgrade();
    Schema.in(database).finishUpgrade();

    assertThatThrownBy(() -> Release.PREVIOUS.start(database, clock))
        .hasStackTraceContaining("use a newer library");
    assertThat(orders.edit(order, express, "k").orElseThrow().hasPendingEdit()).isTrue();
    assertThat(upgraded.engine.coupons().create(stackable).rejection()).isEmpty();
  }

  @OnEachDatabase({H2, POSTGRESQL, MARIADB, MYSQL})
  void documentedStatementFinishesTheUpgrade(DatabaseKind kind) throws IOException {
    startOlder(kind);
    assertThat(older.checkout("mug")).isPositive();
    Schema.in(database).migrate();
    String page = Files.readString(Path.of("..", "..", "docs", "operations", "upgrades.md"));

    TestSql.execute(
        database, page.lines().filter(line -> line.startsWith("INSERT")).findAny().orElseThrow());

    try (OrderingStore store = JdbiStore.of(database).build()) {
      assertThat(store.queries().isUpgradeFinished(SchemaTestSupport.NEWEST)).isTrue();
    }
  }

  @OnEachDatabase(H2)
  void previousReleaseCannotStartOnANewDatabase(DatabaseKind kind) {
    DataSource tables = kind.newDatabase();
    Schema.in(tables).migrate();

    assertThatThrownBy(() -> Release.PREVIOUS.start(tables, clock))
        .hasStackTraceContaining("use a newer library");
  }

  private void eventsAreDeliveredOnceAndInOrder(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    second.ship(order);
    first.refund(order, 300);

    assertThat(second.deliverEvents(order))
        .containsExactly("ORDER_PLACED", "ORDER_PAID", "ORDER_SHIPPED", "ORDER_REFUNDED");
    assertThat(first.deliverEvents(order)).isEmpty();
    assertThat(first.history(order)).isEqualTo(second.history(order));
    assertSettled(order, PRICE - 300, 300);
  }

  private void latePaymentOfExpiredOrderIsRefunded(CardShopDriver first, CardShopDriver second) {
    long order = first.place();
    clock.advance(Duration.ofHours(1));
    second.expireOrders();
    first.report(provider.charge(order, PRICE));
    assertAmounts(order, 0, PRICE);
    assertSettled(order, 0, PRICE);
  }

  private void inBothDirections(BiConsumer<CardShopDriver, CardShopDriver> steps) {
    steps.accept(older, newer);
    steps.accept(newer, older);
  }

  private void refundIsSentOnceByOtherVersion(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    first.refund(order, 300);
    first.refund(order, 300);
    assertAmounts(order, 0, 600);
    second.sendRefunds(provider);
    assertAmounts(order, 0, 0);
    second.cancel(order);
    first.sendRefunds(provider);
    assertSettled(order, 0, 300, 300, 400);
  }

  private void lostResponseIsResolvedByOtherVersion(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    first.refund(order, 300);
    provider.loseNextResponse();
    first.sendRefunds(provider);
    second.refund(order, 300);
    runJob(second);
    runJob(second);
    assertAmounts(order, 0, 0);
    assertSettled(order, PRICE - 600, 300, 300);
  }

  private void dashboardRefundCountsOnce(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    Webhook refund = provider.refundManually(order, 250);
    first.report(refund);
    second.report(refund);
    assertAmounts(order, 0, 0);
    second.cancel(order);
    assertSettled(order, 0, 750);
  }

  private void failedRefundIsSentAgainOnce(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    first.refund(order, 300);
    first.sendRefunds(provider);
    Webhook failure = provider.fail(provider.sent(order).get(0));
    second.report(failure);
    first.report(failure);
    assertAmounts(order, 0, 300);
    runJob(second);
    assertSettled(order, PRICE - 300, 300, 300);
  }

  private void chargebackAndReinstatementCountOnce(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    Webhook chargeback = provider.chargeBack(order, PRICE);
    first.report(chargeback);
    second.report(chargeback);
    assertAmounts(order, PRICE, 0);
    Webhook reinstatement = provider.reinstate(chargeback, PRICE);
    second.report(reinstatement);
    assertAmounts(order, 0, 0);
    first.report(reinstatement);
    assertSettled(order, PRICE);
    first.cancel(order);
    assertSettled(order, 0, PRICE);
  }

  private void partialReinstatementLeavesTheRestDue(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    Webhook chargeback = provider.chargeBack(order, PRICE);
    first.report(chargeback);
    second.report(provider.reinstate(chargeback, 300));
    assertAmounts(order, 700, 0);
    assertSettled(order, PRICE);
    assertAuditsAreClean();
    first.cancel(order);
    assertSettled(order, 0, 300);
  }

  private void leaseExcludesTheOtherSender(CardShopDriver first, CardShopDriver second) {
    long order = paidOrder(first);
    first.refund(order, 300);
    provider.duringNextRefund(
        () -> {
          second.sendRefunds(provider);
          provider.forgetKeys();
        });
    first.sendRefunds(provider);
    assertSettled(order, PRICE - 300, 300);
  }

  private void chargebackIsCountedOnceIfItArrivesBeforePayment(
      CardShopDriver first, CardShopDriver second) {
    long order = first.place();
    Webhook payment = provider.charge(order, PRICE);
    first.report(provider.chargeBack(order, 400));
    assertThat(newer.drifts()).as("audit before the payment").isEmpty();
    second.report(payment);
    assertAmounts(order, 400, 0);
    first.cancel(order);
    assertSettled(order, 0, PRICE - 400);
  }

  private long paidOrder(CardShopDriver shop) {
    long order = shop.place();
    shop.report(provider.charge(order, PRICE));
    return order;
  }

  /** Runs the refund job after all leases, backoffs and idempotency keys have expired. */
  private void runJob(CardShopDriver shop) {
    clock.advance(Duration.ofMinutes(10));
    provider.forgetKeys();
    shop.sendRefunds(provider);
  }

  private void assertAmounts(long order, long due, long pendingRefundAmount) {
    assertThat(List.of(older.toPay(order), newer.toPay(order))).as("due").containsOnly(due);
    assertThat(List.of(older.pendingRefundAmount(order), newer.pendingRefundAmount(order)))
        .as("owed")
        .containsOnly(pendingRefundAmount);
  }

  /**
   * Lets both versions run their refund jobs and receive all webhooks again, and then compares the
   * order with the provider's records.
   *
   * @param entitled the amount that the shop is entitled to keep
   * @param sent the amounts of all refunds that the jobs must have sent
   */
  private void assertSettled(long order, long entitled, long... sent) {
    for (CardShopDriver shop : List.of(newer, older, newer, older)) {
      runJob(shop);
      provider.list(FakeCardProvider.paymentOf(order)).forEach(shop::report);
    }
    assertThat(provider.sent(order).stream().mapToLong(Webhook::amount).toArray())
        .containsExactlyInAnyOrder(sent);
    assertAmounts(order, entitled - provider.held(order), 0);
  }

  private void assertAuditsAreClean() {
    assertThat(older.drifts()).as("audit of the previous release").isEmpty();
    assertThat(newer.drifts()).as("audit of this version").isEmpty();
  }
}
