package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Refund;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests refunds of orders that versions 5 and 6 settled differently from this version. */
@Tag("everything")
class RefundsAfterUpgradeTest {
  private final Clock clock = SettableClock.at(SampleShopData.OPENED);

  /**
   * Version 5 has left the earlier refund pending, although a chargeback of 400 has returned the
   * money.
   */
  @ParameterizedTest
  @CsvSource({"100, 200, 0", "300, 100, 100", "500, 0, 300"})
  void chargebackCoversTheEarlierRefundFirst(long earlier, long alreadyReturned, long pending) {
    DataSource database = StoredShop.load("v5/chargeback-after-" + earlier);
    long order = StoredShop.orders(database).get(0);
    try (var shop = new PaymentsApiShopDriver(database, clock)) {
      Refund refund =
          RenamedCalls.refundGoodwill(
                  shop.engine.orders(), OrderId.of(order), Money.of(200), newKey())
              .orElseThrow();

      assertThat(shop.pendingRefundAmount(order)).isEqualTo(pending);
      assertThat(refund.alreadyReturned()).isEqualTo(Money.of(alreadyReturned));
      assertThat(shop.drifts()).isEmpty();
    }
  }

  @Test
  void recordingAnUntypedRefundAgainClearsTheAmountDue() {
    DataSource database = StoredShop.load("v5/untyped-refund");
    long order = StoredShop.orders(database).get(0);
    var provider = new FakeCardProvider();
    provider.charge(order, CardShopDriver.PRICE);
    provider.refund(order, 200, "sent by version 5");

    try (CardShopDriver shop = new PaymentsApiShopDriver(database, clock)) {
      shop.report(provider.refundManually(order, 300));
      assertThat(shop.toPay(order)).as("while the 200 might be a chargeback").isEqualTo(200);

      shop.report(provider.sent(order).get(0));
      assertThat(shop.toPay(order)).isZero();
      assertThat(shop.drifts()).isEmpty();
    }
  }

  /** Version 5 stored a partial reinstatement of a chargeback as a full one. */
  @Test
  void recordingAPartialReinstatementAgainRestoresTheAmountDue() {
    DataSource database = StoredShop.load("v5/partial-reinstatement");
    long order = StoredShop.orders(database).get(0);
    var provider = new FakeCardProvider();
    provider.charge(order, CardShopDriver.PRICE);
    FakeCardProvider.Webhook reinstatement =
        provider.reinstate(provider.chargeBack(order, CardShopDriver.PRICE), 300);

    try (CardShopDriver shop = new PaymentsApiShopDriver(database, clock)) {
      assertThat(shop.toPay(order)).isZero();

      shop.report(reinstatement);
      assertThat(shop.toPay(order)).isEqualTo(700);

      provider.list(reinstatement.payment()).forEach(shop::report);
      assertThat(shop.toPay(order)).isEqualTo(700);
      assertThat(shop.pendingRefundAmount(order)).isZero();
      assertThat(shop.drifts()).isEmpty();
    }
  }

  /** Version 6 took 300 from the balance for a dashboard refund. Any change returns all of it. */
  @ParameterizedTest
  @CsvSource({"100, 100, 0", "500, 300, 200"})
  void partsOfRefundAddUpWhenBalancePaymentIsReturned(long amount, long toBalance, long toCard) {
    DataSource database = DatabaseKind.H2.newDatabase();
    List<String> orders = Release.VERSION_6.run(LedgerAuditTest.OutdatedLedgers.class, database);
    OrderId order = OrderId.of(Long.parseLong(orders.get(2)));
    try (var shop = new PaymentsApiShopDriver(database, clock)) {
      Refund refund =
          RenamedCalls.refundGoodwill(shop.engine.orders(), order, Money.of(amount), newKey())
              .orElseThrow();

      UserId ada = shop.engine.orders().find(order).orElseThrow().userId();
      assertThat(shop.engine.balances().find(ada).orElseThrow().amount())
          .isEqualTo(Money.of(1_000));
      assertThat(shop.pendingRefundAmount(order.value())).isEqualTo(toCard);

      assertThat(refund.toBalance()).isEqualTo(Money.of(toBalance));
      assertThat(shop.drifts()).isEmpty();
    }
  }

  @OnEachDatabase(
      value = {DatabaseKind.H2, DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = {DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB})
  void documentedUpdateCapsWhatVersion8Stored(DatabaseKind kind) throws IOException {
    DataSource database = StoredShop.load("v8-early/already-returned", kind);
    long order = StoredShop.orders(database).get(0);

    try (CardShopDriver shop = new PaymentsApiShopDriver(database, clock)) {
      assertThat(shop.drifts()).singleElement().asString().contains("already returned amount");

      DocumentedRepair.ALREADY_RETURNED.run(database);

      assertThat(shop.drifts()).isEmpty();
      assertThat(shop.toPay(order)).isEqualTo(100);
    }
  }
}
