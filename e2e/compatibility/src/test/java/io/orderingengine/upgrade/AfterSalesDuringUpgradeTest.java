package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what a version 8 process does with the kinds of order that version 9 adds. */
@Tag("everything")
class AfterSalesDuringUpgradeTest {
  private static final Money PRICE = Money.of(1_000);
  private static final Money PART = Money.of(300);
  private static final long REST = 700;
  private static ReleasedJarsClassLoader classes;

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();
  private CardShopDriver older;
  private PaymentsApiShopDriver newer;
  private OrderingEngine engine;
  private Orders orders;
  private UserId user;
  private ProductOptionId medium;
  private ProductOptionId large;
  private CouponId code;
  private OrderId order;

  /** The kinds of order. Each has one unit, for which the shop holds 700 from a card. */
  enum Kind {
    CREDITED,
    EXCHANGED,
    EXCHANGED_AFTER_SHIPMENT,
    CLAIMED,
    CLAIMED_AGAIN,
    PARTLY_WAIVED;

    boolean isExchange() {
      return this == EXCHANGED || this == EXCHANGED_AFTER_SHIPMENT;
    }
  }

  @BeforeAll
  static void loadRelease() throws IOException {
    classes = new ReleasedJarsClassLoader(CompatibleRelease.VERSION_8.folder);
  }

  @AfterAll
  static void closeRelease() throws IOException {
    classes.close();
  }

  @BeforeEach
  void start() throws Exception {
    DataSource database = DatabaseKind.H2.newDatabase();
    older = classes.start(PaymentsApiShopDriver.class, database, clock, true);
    newer = new PaymentsApiShopDriver(database, clock, true);
    engine = newer.engine;
    orders = engine.orders();
  }

  @AfterEach
  void stop() {
    List<String> drifts = newer.drifts();
    newer.close();
    older.close();
    assertThat(drifts).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void version8LosesNoUnitAndNoMoney(Kind kind) {
    readsAndAudits(kind);
    deliversEvents(kind);
    recordsWebhooks(kind);
    cancels(kind);
    refunds(kind);
    shipsAndTakesBack(kind);
  }

  private void readsAndAudits(Kind kind) {
    long id = create(kind);
    assertThat(older.toPay(id)).isZero();
    assertThat(older.pendingRefundAmount(id)).isZero();
    assertThat(older.reserved(unit(kind).value())).isOne();
    assertThat(older.history(id).toString())
        .contains(kind == Kind.CREDITED ? "REFUND_PAID_MANUALLY" : "PAID")
        .doesNotContain("UNEXPLAINED");
    assertThat(older.drifts())
        .hasSize(kind.isExchange() ? 1 : 0)
        .allMatch(drift -> drift.contains("status"));
  }

  private void deliversEvents(Kind kind) {
    if (kind.isExchange()) {
      assertThatThrownBy(older::deliverEvents).hasStackTraceContaining("ORDER_EXCHANGED");
      newer.deliverEvents();
      clock.advance(Duration.ofMinutes(1));
    }
    older.deliverEvents();
  }

  private void recordsWebhooks(Kind kind) {
    long id = create(kind);
    older.report(new FakeCardProvider.Webhook(FakeCardProvider.Type.REVERSED, id, "dp" + id, REST));
    assertThat(List.of(older.toPay(id), newer.toPay(id))).containsOnly(REST);
    older.report(
        new FakeCardProvider.Webhook(FakeCardProvider.Type.REINSTATED, id, "dp" + id, REST));
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(newer.drifts()).isEmpty();
    newer.refundUnit(id, unit(kind).value());
    assertEverythingIsBack(kind);
  }

  private void cancels(Kind kind) {
    long id = create(kind);
    if (kind == Kind.EXCHANGED_AFTER_SHIPMENT) {
      assertThatThrownBy(() -> older.cancel(id)).hasMessageContaining("shipped");
    } else {
      older.cancel(id);
      assertEverythingIsBack(kind);
    }
  }

  private void refunds(Kind kind) {
    long id = create(kind);
    older.refund(id, 100);
    assertThat(newer.pendingRefundAmount(id)).isEqualTo(100);
    assertThat(newer.drifts()).isEmpty();
    newer.refundUnit(id, unit(kind).value());
    assertEverythingIsBack(kind);
  }

  private void shipsAndTakesBack(Kind kind) {
    long id = create(kind);
    older.ship(id);
    assertThat(engine.catalog().stockLevel(unit(kind)))
        .contains(new StockLevel(unit(kind), 4, 0, 4, 0));
    older.refundUnit(id, unit(kind).value());
    if (kind.isExchange()) {
      assertThat(newer.pendingRefundAmount(id)).isZero();
      assertThat(newer.drifts()).isEmpty();
      newer.refund(id, current().refundableAmount().amount());
    }
    assertEverythingIsBack(kind);
  }

  @Test
  void onlyVersion9ReleasesAClaim() {
    older.cancel(place(newCart().claimCoupon(code)));
    assertThat(engine.coupons().findIssued(code, user).orElseThrow().status())
        .isEqualTo(IssuedCouponStatus.ISSUED);
    assertThat(engine.coupons().find(code).orElseThrow().remaining()).isZero();
    assertThat(older.drifts()).isEmpty();

    long released = place(newCart().claimCoupon(code));
    newer.cancel(released);
    older.report(provider.charge(released, REST));
    older.deliverEvents();
    assertEverythingIsBack(Kind.CLAIMED);
    assertThat(engine.coupons().findIssued(code, user)).isEmpty();
    assertThat(engine.coupons().find(code).orElseThrow().remaining()).isOne();
    assertThat(older.drifts()).hasSize(3).allMatch(drift -> drift.contains("coupon"));
  }

  @Test
  void version8CannotReadTheReasonOfAnExchange() {
    long id = create(Kind.CLAIMED);
    orders
        .withReason("too small")
        .exchange(order, ReturnedItem.toStock(medium, 1), large, "k")
        .orElseThrow();

    assertThatThrownBy(() -> older.reasons(id)).hasStackTraceContaining("EXCHANGED");
    assertThatThrownBy(() -> older.history(id)).hasStackTraceContaining("EXCHANGED");
  }

  @Test
  void manualRefundAndTopUpPassTheAuditAndAreNoStoreCredit() {
    long id = place(newCart());
    older.report(provider.charge(id, PRICE.amount()));
    older.ship(id);
    older.exchangeThroughBalance(id, large.value());

    assertThat(newer.drifts()).isEmpty();
    assertThat(newer.reserved(large.value())).isOne();
    assertThat(orders.account(order).orElseThrow().storeCredit()).isEqualTo(Money.ZERO);
    assertThat(newer.history(id)).isEqualTo(older.history(id));
  }

  private long create(Kind kind) {
    Checkout cart = newCart();
    if (kind == Kind.CLAIMED_AGAIN) {
      newer.cancel(place(cart.claimCoupon(code)));
    }
    long id =
        place(
            switch (kind) {
              case CREDITED, PARTLY_WAIVED -> cart;
              case CLAIMED, CLAIMED_AGAIN -> cart.claimCoupon(code);
              case EXCHANGED, EXCHANGED_AFTER_SHIPMENT -> cart.addDiscount(PART);
            });
    if (kind == Kind.PARTLY_WAIVED) {
      orders.waive(order, PART, "waive " + id).orElseThrow();
    }
    older.report(provider.charge(id, older.toPay(id)));
    if (kind == Kind.EXCHANGED_AFTER_SHIPMENT) {
      older.ship(id);
    }
    if (kind.isExchange()) {
      orders
          .exchange(order, ReturnedItem.toStock(medium, 1), large, "exchange " + id)
          .orElseThrow();
    } else if (kind == Kind.CREDITED) {
      orders.asStoreCredit().refund(order, PART).orElseThrow();
    }
    return id;
  }

  /** Creates a user, a product and a coupon, and returns a cart with one unit. */
  private Checkout newCart() {
    user = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    Product shirt =
        engine
            .catalog()
            .add(NewProduct.of("Acme", "Shirt").option("M", PRICE, 5).option("L", PRICE, 5))
            .orElseThrow();
    medium = shirt.options().get(0).id();
    large = shirt.options().get(1).id();
    code = engine.coupons().create(NewCoupon.of(PART, 1)).orElseThrow().id();
    return Checkout.by(user).item(medium, 1);
  }

  private long place(Checkout cart) {
    order = orders.place(cart).orElseThrow().id();
    return order.value();
  }

  private ProductOptionId unit(Kind kind) {
    return kind.isExchange() ? large : medium;
  }

  private Order current() {
    return orders.find(order).orElseThrow();
  }

  private void assertEverythingIsBack(Kind kind) {
    assertThat(newer.pendingRefundAmount(order.value())).isEqualTo(REST);
    assertThat(current().refundableAmount()).isEqualTo(Money.ZERO);
    assertThat(engine.balances().find(user).orElseThrow().amount())
        .isEqualTo(kind == Kind.CREDITED ? PART : Money.ZERO);
    assertThat(orders.account(order).orElseThrow().net()).isEqualTo(Money.ZERO);
    assertThat(newer.history(order.value()).toString()).doesNotContain("UNEXPLAINED");
    for (ProductOptionId option : List.of(medium, large)) {
      assertThat(engine.catalog().stockLevel(option)).contains(new StockLevel(option, 5, 0, 5, 0));
    }
  }
}
