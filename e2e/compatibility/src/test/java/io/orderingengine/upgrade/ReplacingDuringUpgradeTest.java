package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a version 10 process does with a replaced order and its successor. */
@Tag("everything")
class ReplacingDuringUpgradeTest {
  private static ReleasedJarsClassLoader classes;

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();
  private final DataSource database = DatabaseKind.H2.newDatabase();
  private CardShopDriver older;
  private PaymentsApiShopDriver newer;
  private OrderingEngine engine;
  private long placedByOlder;
  private Checkout cart;

  @BeforeAll
  static void loadRelease() throws IOException {
    classes = new ReleasedJarsClassLoader(CompatibleRelease.VERSION_10.folder);
  }

  @AfterAll
  static void closeRelease() throws IOException {
    classes.close();
  }

  @BeforeEach
  void start() throws Exception {
    older = classes.start(PaymentsApiShopDriver.class, database, clock, true);
    placedByOlder = older.place();
    newer = new PaymentsApiShopDriver(database, clock, true);
    engine = newer.engine;
    Order order = find(placedByOlder);
    cart = Checkout.by(order.userId()).item(order.items().get(0).optionId(), 2);
  }

  @AfterEach
  void stop() {
    List<List<String>> drifts = List.of(older.drifts(), newer.drifts());
    newer.close();
    older.close();
    assertThat(drifts).containsOnly(List.of());
  }

  @Test
  void version10RefundsALatePaymentAndShipsTheSuccessor() {
    long successor = replace(placedByOlder, cart);

    older.report(provider.charge(placedByOlder, CardShopDriver.PRICE));
    older.report(provider.charge(successor, 2 * CardShopDriver.PRICE));
    older.ship(successor);

    assertThat(newer.pendingRefundAmount(placedByOlder)).isEqualTo(CardShopDriver.PRICE);
    assertThat(find(successor).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(older.history(placedByOlder).toString())
        .contains("CANCELLED")
        .doesNotContain("UNEXPLAINED");
  }

  @Test
  void version10ReleasesACodeThatPassedToTheSuccessor() {
    CouponId code = engine.coupons().create(NewCoupon.of(Money.of(300), 1)).orElseThrow().id();
    long first = replace(placedByOlder, cart.claimCoupon(code));
    long second = replace(first, cart.claimCoupon(code));
    assertThat(older.drifts()).isEmpty();

    older.cancel(second);

    assertThat(engine.coupons().find(code).orElseThrow().remaining()).isOne();
  }

  @Test
  void version10LeavesTheReplacementsEventToAnUpgradedProcess() {
    replace(placedByOlder, cart);

    assertThatThrownBy(older::deliverEvents).hasStackTraceContaining("REPLACED");
    clock.advance(Duration.ofMinutes(10));
    newer.deliverEvents();

    assertThat(engine.events().waiting().since()).isNull();
  }

  @Test
  void version10DeliversAllEventsAfterTheDocumentedRepair() throws IOException {
    replace(placedByOlder, cart);
    assertThatThrownBy(older::deliverEvents).hasStackTraceContaining("REPLACED");

    DocumentedRepair.REPLACED_EVENTS.run(database);
    older.deliverEvents();

    assertThat(engine.events().waiting().since()).isNull();
  }

  private long replace(long order, Checkout next) {
    return engine.orders().place(next.replacing(OrderId.of(order))).orElseThrow().id().value();
  }

  private Order find(long order) {
    return engine.orders().find(OrderId.of(order)).orElseThrow();
  }
}
