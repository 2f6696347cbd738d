package io.orderingengine.upgrade;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static io.orderingengine.upgrade.CardShopDriver.PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.upgrade.FakeCardProvider.Webhook;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Tests rolling upgrades: an earlier release, loaded from its jars, shares a database with this
 * version. The fake provider's records show whether all amounts are correct.
 */
@Tag("everything")
class RollingUpgradeTest {
  private static final CompatibleRelease PREVIOUS = CompatibleRelease.VERSION_8;
  private static final int TABLE_DEFINITION_CHANGED = 1412;

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();
  private final List<CardShopDriver> running = new ArrayList<>();

  /**
   * A pool that keeps its connections, and therefore their prepared statements, across the upgrade.
   */
  private final HikariDataSource database = new HikariDataSource();

  private ReleasedJarsClassLoader previous;
  private CompatibleRelease olderRelease;
  private CardShopDriver older;
  private CardShopDriver newer;

  @AfterEach
  void stop() throws IOException {
    running.forEach(CardShopDriver::close);
    database.close();
    if (previous != null) {
      previous.close();
    }
  }

  private void startOlder(CompatibleRelease release, DatabaseKind kind) throws Exception {
    database.setDataSource(kind.newDatabase());
    database.setMinimumIdle(1);
    olderRelease = release;
    previous = new ReleasedJarsClassLoader(release.folder);
    older = started(previous.start(release.program, database, clock, true));
    assertThat(SchemaTestSupport.versions(database))
        .isEqualTo(SchemaTestSupport.versionsUpTo(release.schemaVersion));
  }

  private CardShopDriver started(CardShopDriver shop) {
    running.add(shop);
    return shop;
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL})
  void olderReleaseKeepsSellingDuringAndAfterUpgrade(DatabaseKind kind) throws Exception {
    keepsSellingDuringAndAfterUpgrade(PREVIOUS, kind);
  }

  @OnEachDatabase(
      value = {POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void version10KeepsSellingDuringAndAfterUpgrade(DatabaseKind kind) throws Exception {
    keepsSellingDuringAndAfterUpgrade(CompatibleRelease.VERSION_10, kind);
  }

  @OnEachDatabase(
      value = {POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void version11KeepsSellingDuringAndAfterUpgrade(DatabaseKind kind) throws Exception {
    keepsSellingDuringAndAfterUpgrade(CompatibleRelease.VERSION_11, kind);
  }

  @OnEachDatabase(
      value = {POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void version12KeepsSellingDuringAndAfterUpgrade(DatabaseKind kind) throws Exception {
    keepsSellingDuringAndAfterUpgrade(CompatibleRelease.VERSION_12, kind);
  }

  private void keepsSellingDuringAndAfterUpgrade(CompatibleRelease release, DatabaseKind kind)
      throws Exception {
    startOlder(release, kind);
    for (int i = 0; i < 6; i++) { // pgjdbc prepares a statement on its fifth use
      sellAndRefund(older);
    }
    long owedBefore = paidOrder(older);
    older.refund(owedBefore, 400);
    var upgrade = CompletableFuture.runAsync(() -> Schema.in(database).createIfMissing());
    do {
      sellAndRefundDuringUpgrade();
    } while (!upgrade.isDone());
    upgrade.join();
    assertThat(SchemaTestSupport.versions(database))
        .isEqualTo(SchemaTestSupport.versionsUpTo(SchemaTestSupport.NEWEST));

    CardShopDriver withDefaults = started(new PaymentsApiShopDriver(database, clock, false));
    newer = started(new PaymentsApiShopDriver(database, clock, true));
    sellAndRefund(older);
    sellAndRefund(newer);
    sellAndRefund(withDefaults);
    older.close();
    older = started(previous.start(release.program, database, clock, true));
    sellAndRefund(older);
    assertSettled(owedBefore, PRICE - 400, 400);
    assertAuditsAreClean();
  }

  /**
   * Tolerates one known failure: MySQL aborts a read whose snapshot is older than a change to the
   * table, and the released version does not retry that read.
   */
  private void sellAndRefundDuringUpgrade() {
    try {
      sellAndRefund(older);
    } catch (RuntimeException failure) {
      if (!(failure.getCause() instanceof SQLException cause)
          || cause.getErrorCode() != TABLE_DEFINITION_CHANGED) {
        throw failure;
      }
      clock.advance(Duration.ofMinutes(6)); // ends the lease of an interrupted refund
    }
  }

  private void sellAndRefund(CardShopDriver shop) {
    shop.checkout();
    long order = paidOrder(shop);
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
  void refundsAreCorrectAlongsidePreviousVersion(DatabaseKind kind) throws Exception {
    startOlder(PREVIOUS, kind);
    newer = started(new PaymentsApiShopDriver(database, clock, true));
    runCasesOfAnyRelease();
    inBothDirections(this::leaseExcludesTheOtherSender);
    inBothDirections(this::chargebackIsCountedOnceIfItArrivesBeforePayment);
    assertAuditsAreClean();
  }

  @OnEachDatabase(
      value = {H2, POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void version7WorksWithWriteOffAndChangedReference(DatabaseKind kind) throws Exception {
    startOlder(CompatibleRelease.VERSION_7, kind);
    long order = paidOrder(older);
    older.ship(order);
    Webhook chargeback = provider.chargeBack(order, PRICE);
    older.report(chargeback);
    var shop = new PaymentsApiShopDriver(database, clock, true);
    newer = started(shop);
    OrderId id = OrderId.of(order);
    shop.engine.payments().withReason("lost").writeOff(id).orElseThrow();
    shop.engine.orders().withReason("typo").changeShipmentReference(id, order, "1Z").orElseThrow();
    assertThat(shop.engine.reports().openWork().reversedOrders()).isZero();
    assertThat(older.reasons(order)).hasSize(2);
    older.deliverEvents();
    older.report(provider.reinstate(chargeback, PRICE));
    assertAmounts(order, 0, 0);
    older.report(provider.chargeBack(order, 300));
    assertThat(shop.engine.reports().openWork().reversedOrders()).isOne();
    assertAuditsAreClean();
  }

  @OnEachDatabase(H2)
  void version7IgnoresHistoryNotes(DatabaseKind kind) throws Exception {
    startOlder(CompatibleRelease.VERSION_7, kind);
    long order = older.place();
    var shop = new PaymentsApiShopDriver(database, clock, true);
    newer = started(shop);
    Instant tomorrow = clock.instant().plus(Duration.ofDays(1));
    shop.engine.orders().changeDeadline(OrderId.of(order), tomorrow).orElseThrow();
    clock.advance(Duration.ofMinutes(1));
    older.report(provider.charge(order, PRICE));

    List<String> history = newer.history(order);
    assertThat(history.get(1)).contains("deadline " + tomorrow);
    assertThat(older.history(order)).containsExactly(history.get(0), history.get(2));
    assertAuditsAreClean();
  }

  @OnEachDatabase(POSTGRESQL)
  void refundsAreCorrectAlongsideVersion5(DatabaseKind kind) throws Exception {
    startOlder(CompatibleRelease.VERSION_5, kind);
    paidOrder(older);
    CardShopDriver withDefaults = started(new PaymentsApiShopDriver(database, clock, false));
    assertThatIllegalStateException()
        .as("version 5 has not stored that it tracks refunds")
        .isThrownBy(() -> withDefaults.sendRefunds(provider))
        .withMessageContaining("repayments(true)");
    newer = started(new PaymentsApiShopDriver(database, clock, true));
    runCasesOfAnyRelease();
    currentVersionCorrectsPartialReinstatementFromVersion5();
    version5JobIgnoresLeaseButUsesSameIdempotencyKey();
    version5IgnoresStoredRefundTrackingSetting();
    assertAuditsAreClean();
  }

  @OnEachDatabase(H2)
  void olderReleaseDoesNotSupportOpenPaymentsOrCouponChanges(DatabaseKind kind) throws Exception {
    startOlder(CompatibleRelease.VERSION_6, kind);
    var shop = new PaymentsApiShopDriver(database, clock, true);
    newer = started(shop);
    olderReleaseExpiresOrderDespiteOpenPayment(shop.engine);
    olderReleaseRespectsNewDeadlineButCannotDeliverEvent(shop.engine);
    olderReleaseRespectsNewCouponButCannotReadReason(shop.engine);
    assertAuditsAreClean();
  }

  private void olderReleaseExpiresOrderDespiteOpenPayment(OrderingEngine engine) {
    long order = newer.place();
    Webhook late = provider.charge(order, PRICE);
    engine.payments().open(OrderId.of(order), late.payment()).orElseThrow();
    clock.advance(Duration.ofHours(1));
    newer.expireOrders();
    assertAmounts(order, PRICE, 0);
    older.expireOrders();
    assertAmounts(order, 0, 0);

    var paid = CloseResult.paid(List.of(PaymentEvent.received(late.payment(), Money.of(PRICE))));
    MaintenanceSettings.of(engine.maintenance()).paymentCloser(request -> paid);
    newer.expireOrders();
    assertAmounts(order, 0, PRICE);
    assertSettled(order, 0, PRICE);
    older.deliverEvents();
  }

  private void olderReleaseRespectsNewDeadlineButCannotDeliverEvent(OrderingEngine engine) {
    long order = older.place();
    Instant tomorrow = clock.instant().plus(Duration.ofDays(1));
    engine.orders().changeDeadline(OrderId.of(order), tomorrow).orElseThrow();
    clock.advance(Duration.ofHours(1));
    older.expireOrders();
    assertAmounts(order, PRICE, 0);
    assertThatThrownBy(older::deliverEvents).hasStackTraceContaining("DEADLINE_CHANGED");
    clock.advance(Duration.ofMinutes(1));
    newer.deliverEvents();
  }

  private void olderReleaseRespectsNewCouponButCannotReadReason(OrderingEngine engine) {
    long order = newer.place();
    UserId user = engine.orders().find(OrderId.of(order)).orElseThrow().userId();
    var campaign = engine.coupons().create(NewCoupon.of(Money.of(300), 1)).orElseThrow();
    var coupon = engine.coupons().issue(campaign.id(), user).orElseThrow().id();
    engine.orders().withReason("goodwill").applyCoupon(OrderId.of(order), coupon).orElseThrow();
    assertAmounts(order, PRICE - 300, 0);
    assertThat(newer.reasons(order)).containsExactly("goodwill");
    assertThatThrownBy(() -> older.reasons(order)).hasStackTraceContaining("COUPON_CHANGED");
    assertThatThrownBy(older::deliverEvents).hasStackTraceContaining("COUPON_CHANGED");
    older.report(provider.charge(order, PRICE - 300));
    assertSettled(order, PRICE - 300);
  }

  @OnEachDatabase(
      value = {H2, POSTGRESQL},
      soakOnly = POSTGRESQL)
  void shipmentsAreBackwardButNotForwardCompatible(DatabaseKind kind) throws Exception {
    startOlder(CompatibleRelease.VERSION_6, kind);
    long shippedBefore = paidOrder(older);
    older.ship(shippedBefore);
    var shop = new PaymentsApiShopDriver(database, clock, true);
    newer = started(shop);
    backdatedStockCountSeesOnlyShipmentsOfOlderRelease(shop.engine);
    older.deliverEvents();
    shipmentOfOlderReleaseCanBeVoided(shop.engine, OrderId.of(shippedBefore));
    assertAuditsAreClean();
    olderReleaseIgnoresPartialShipment(shop.engine);
  }

  /** Returns a paid order for 4 units of a new option whose initial stock is 9. */
  private static Order orderOfFour(OrderingEngine engine) {
    NewProduct plates = NewProduct.named("Plate", Money.of(PRICE), 9);
    ProductOptionId plate = engine.catalog().add(plates).orElseThrow().onlyOption().id();
    NewUser bob = NewUser.named("Bob").openingBalance(Money.of(4 * PRICE));
    Checkout cart = Checkout.by(engine.users().register(bob).orElseThrow().id()).item(plate, 4);
    return engine.orders().checkout(cart).orElseThrow();
  }

  private void backdatedStockCountSeesOnlyShipmentsOfOlderRelease(OrderingEngine engine) {
    Order order = orderOfFour(engine);
    ProductOptionId plate = order.items().get(0).optionId();
    Instant first = instantBetweenCalls();
    older.ship(order.id().value());
    assertThat(engine.catalog().setStockOnHand(plate, 9, first).orElseThrow().onHand())
        .isEqualTo(5);

    Instant second = instantBetweenCalls();
    older.adjustStock(plate.value(), -3);
    older.refundUnit(order.id().value(), plate.value());
    assertThat(engine.catalog().stockLevel(plate).orElseThrow().onHand()).isEqualTo(3);
    assertThat(engine.catalog().setStockOnHand(plate, 5, second).orElseThrow().onHand())
        .as("the late count undoes the adjustment and the return")
        .isEqualTo(5);
  }

  private Instant instantBetweenCalls() {
    clock.advance(Duration.ofMinutes(2));
    return clock.instant().minus(Duration.ofMinutes(1));
  }

  private void shipmentOfOlderReleaseCanBeVoided(OrderingEngine engine, OrderId order) {
    List<Shipment> shipments = engine.orders().shipments(order);
    assertThat(shipments).extracting(Shipment::createdAt).containsExactly(SampleShopData.OPENED);
    Order voided =
        engine
            .orders()
            .withReason("mistake")
            .voidShipment(order, shipments.get(0).id())
            .orElseThrow();
    assertThat(voided.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(newer.reserved(voided.items().get(0).optionId().value())).isOne();
    assertThatThrownBy(() -> older.reasons(order.value()))
        .hasStackTraceContaining("SHIPMENT_VOIDED");
    assertThatThrownBy(older::deliverEvents).hasStackTraceContaining("ORDER_SHIPMENT_VOIDED");
    clock.advance(Duration.ofMinutes(1));
    newer.deliverEvents();
  }

  private void olderReleaseIgnoresPartialShipment(OrderingEngine engine) {
    Order order = orderOfFour(engine);
    ProductOptionId plate = order.items().get(0).optionId();
    engine.orders().ship(order.id(), NewShipment.of(plate, 1), "parcel").orElseThrow();
    assertThatThrownBy(older::deliverEvents).hasStackTraceContaining("ORDER_PARTLY_SHIPPED");
    assertThat(newer.reserved(plate.value())).isEqualTo(3);
    assertThat(older.reserved(plate.value())).isEqualTo(4);
    assertThat(engine.orders().cancel(order.id()).isAccepted()).isFalse();
    older.cancel(order.id().value());
    assertThat(engine.catalog().stockLevel(plate).orElseThrow().available())
        .as("for sale, with 8 on the shelf")
        .isEqualTo(9);
  }

  private void runCasesOfAnyRelease() {
    inBothDirections(this::refundIsSentOnceByOtherVersion);
    inBothDirections(this::lostResponseIsResolvedByOtherVersion);
    inBothDirections(this::dashboardRefundCountsOnce);
    inBothDirections(this::failedRefundIsSentAgainOnce);
    inBothDirections(this::chargebackAndReinstatementCountOnce);
    partialReinstatementLeavesTheSameAmountDue();
    claimAndLeaseExcludeEachOther();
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
    assertThat(older.toPay(order))
        .as("due in the older process")
        .isEqualTo(olderRelease.showsDashboardRefundAsDue() ? 250 : 0);
    assertThat(newer.toPay(order)).as("due in the newer process").isZero();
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

  private void partialReinstatementLeavesTheSameAmountDue() {
    for (CardShopDriver first : List.of(older, newer)) {
      long order = paidOrder(first);
      Webhook chargeback = provider.chargeBack(order, PRICE);
      first.report(chargeback);
      newer.report(provider.reinstate(chargeback, 300));
      assertAmounts(order, 700, 0);
      assertSettled(order, PRICE);
      assertAuditsAreClean();
      older.cancel(order);
      assertSettled(order, 0, 300);
    }
  }

  /** Version 5 treats a partial reinstatement of a chargeback as a full one. */
  private void currentVersionCorrectsPartialReinstatementFromVersion5() {
    for (CardShopDriver first : List.of(older, newer)) {
      long order = paidOrder(first);
      Webhook chargeback = provider.chargeBack(order, PRICE);
      first.report(chargeback);
      Webhook reinstatement = provider.reinstate(chargeback, 300);
      older.report(reinstatement);
      assertAmounts(order, 0, 0);
      newer.report(reinstatement);
      assertAmounts(order, 700, 0);
      assertSettled(order, PRICE);
    }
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

  /**
   * Version 6 applies a chargeback even if the original payment has not been recorded yet, and
   * stores a negative amount in the order.
   */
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

  private void claimAndLeaseExcludeEachOther() {
    long order = paidOrder(older);
    older.refund(order, 300);
    assertThat(older.claim(order)).isTrue();
    newer.sendRefunds(provider);
    assertThat(provider.sent(order)).isEmpty();
    List<Boolean> claims = new ArrayList<>();
    provider.duringNextRefund(() -> claims.add(older.claim(order)));
    runJob(newer);
    assertThat(claims).containsExactly(false);
    assertSettled(order, PRICE - 300, 300);
  }

  private void version5JobIgnoresLeaseButUsesSameIdempotencyKey() {
    long order = paidOrder(older);
    older.refund(order, 300);
    List<Webhook> sentByOlder = new ArrayList<>();
    provider.duringNextRefund(
        () -> {
          older.sendRefunds(provider);
          sentByOlder.addAll(provider.sent(order));
        });
    newer.sendRefunds(provider);
    assertThat(sentByOlder).hasSize(1);
    assertSettled(order, PRICE - 300, 300);
  }

  private void version5IgnoresStoredRefundTrackingSetting() throws ReflectiveOperationException {
    long order = paidOrder(newer);
    try (CardShopDriver withDefaults = previous.start(database, clock, false)) {
      withDefaults.refund(order, 300);
    }
    assertAmounts(order, 0, 0);
    provider.refundManually(order, 300); // the engine did not track this refund
    assertSettled(order, PRICE - 300);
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
    assertThat(older.drifts()).as("audit of the older version").isEmpty();
    assertThat(newer.drifts()).as("audit of this version").isEmpty();
  }
}
