package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rows that a version 10 process has left in a replaced order and its successor. */
@Tag("everything")
class ReplacingAfterUpgradeTest {

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();
  private final DataSource database = DatabaseKind.H2.newDatabase();

  private PaymentsApiShopDriver newer;
  private OrderingEngine engine;
  private long placedByOlder;
  private Checkout cart;

  @BeforeEach
  void start() {
    Release.VERSION_10.run(database, clock, older -> placedByOlder = older.place());
    newer = new PaymentsApiShopDriver(database, clock);
    engine = newer.engine;
    Order order = find(placedByOlder);
    cart = Checkout.by(order.userId()).item(order.items().get(0).optionId(), 2);
  }

  @AfterEach
  void stop() {
    List<String> drifts = newer.drifts();
    newer.close();

    assertThat(drifts).isEmpty();
  }

  @Test
  void latePaymentThatVersion10RecordedIsRefunded() {
    long successor = replace(placedByOlder, cart);

    Release.VERSION_10.run(
        database,
        clock,
        older -> {
          older.report(provider.charge(placedByOlder, CardShopDriver.PRICE));
          older.report(provider.charge(successor, 2 * CardShopDriver.PRICE));
          older.ship(successor);
        });

    assertThat(newer.pendingRefundAmount(placedByOlder)).isEqualTo(CardShopDriver.PRICE);
    assertThat(find(successor).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(newer.history(placedByOlder).toString())
        .contains("CANCELLED")
        .doesNotContain("UNEXPLAINED");
  }

  @Test
  void codeOfASuccessorThatVersion10CancelledIsReleased() {
    CouponId code = engine.coupons().create(NewCoupon.of(Money.of(300), 1)).orElseThrow().id();
    long first = replace(placedByOlder, cart.claimCoupon(code));
    long second = replace(first, cart.claimCoupon(code));
    assertThat(newer.drifts()).isEmpty();

    Release.VERSION_10.run(database, clock, older -> older.cancel(second));

    assertThat(engine.coupons().find(code).orElseThrow().remaining()).isOne();
  }

  private long replace(long order, Checkout next) {
    return engine.orders().place(next.replacing(OrderId.of(order))).orElseThrow().id().value();
  }

  private Order find(long order) {
    return engine.orders().find(OrderId.of(order)).orElseThrow();
  }
}
