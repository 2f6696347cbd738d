package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.RenamedCalls;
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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the rows that a version 8 process has left in the kinds of order that version 9 added. */
@Tag("everything")
class AfterSalesAfterUpgradeTest {
  private static final Money PRICE = Money.of(1_000);
  private static final Money PART = Money.of(300);
  private static final long REST = 700;

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();
  private final DataSource database = DatabaseKind.H2.newDatabase();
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

  @BeforeEach
  void start() {
    newer = new PaymentsApiShopDriver(database, clock);
    engine = newer.engine;
    orders = engine.orders();
  }

  @AfterEach
  void stop() {
    List<String> drifts = newer.drifts();
    newer.close();

    assertThat(drifts).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void orderThatVersion8ChangedLosesNoUnitAndNoMoney(Kind kind) {

    recordsWebhooks(kind);
    cancels(kind);
    refunds(kind);
    shipsAndTakesBack(kind);
  }

  private void recordsWebhooks(Kind kind) {
    long id = create(kind);
    onVersion8(
        older ->
            older.report(
                new FakeCardProvider.Webhook(FakeCardProvider.Type.REVERSED, id, "dp" + id, REST)));
    assertThat(newer.toPay(id)).isEqualTo(REST);
    onVersion8(
        older ->
            older.report(
                new FakeCardProvider.Webhook(
                    FakeCardProvider.Type.REINSTATED, id, "dp" + id, REST)));
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(newer.drifts()).isEmpty();
    newer.refundUnit(id, unit(kind).value());
    assertEverythingIsBack(kind);
  }

  private void cancels(Kind kind) {
    if (kind != Kind.EXCHANGED_AFTER_SHIPMENT) {
      long id = create(kind);
      onVersion8(older -> older.cancel(id));
      assertEverythingIsBack(kind);
    }
  }

  private void refunds(Kind kind) {
    long id = create(kind);
    onVersion8(older -> older.refund(id, 100));
    assertThat(newer.pendingRefundAmount(id)).isEqualTo(100);
    assertThat(newer.drifts()).isEmpty();
    newer.refundUnit(id, unit(kind).value());
    assertEverythingIsBack(kind);
  }

  private void shipsAndTakesBack(Kind kind) {
    long id = create(kind);
    onVersion8(older -> older.ship(id));
    assertThat(engine.catalog().stockLevel(unit(kind)))
        .contains(new StockLevel(unit(kind), 4, 0, 4, 0));
    onVersion8(older -> older.refundUnit(id, unit(kind).value()));
    if (kind.isExchange()) {
      assertThat(newer.pendingRefundAmount(id)).isZero();
      assertThat(newer.drifts()).isEmpty();
      newer.refund(id, current().refundableAmount().amount());
    }
    assertEverythingIsBack(kind);
  }

  @Test
  void claimThatVersion8DidNotReleaseCanBeUsedAndReleased() {
    onVersion8(older -> older.cancel(place(newCart().claimCoupon(code))));
    assertThat(engine.coupons().findIssued(code, user).orElseThrow().status())
        .isEqualTo(IssuedCouponStatus.ISSUED);
    assertThat(engine.coupons().find(code).orElseThrow().remaining()).isZero();
    assertThat(newer.drifts()).isEmpty();

    long released = place(newCart().claimCoupon(code));
    newer.cancel(released);
    onVersion8(older -> older.report(provider.charge(released, REST)));

    assertEverythingIsBack(Kind.CLAIMED);
    assertThat(engine.coupons().findIssued(code, user)).isEmpty();
    assertThat(engine.coupons().find(code).orElseThrow().remaining()).isOne();
  }

  @Test
  void manualRefundAndTopUpPassTheAuditAndAreNoStoreCredit() {
    long id = place(newCart());
    List<String> history = new ArrayList<>();
    onVersion8(
        older -> {
          older.report(provider.charge(id, PRICE.amount()));
          older.ship(id);
          older.exchangeThroughBalance(id, large.value());
          history.addAll(older.history(id));
        });

    assertThat(newer.drifts()).isEmpty();
    assertThat(engine.catalog().stockLevel(large).orElseThrow().reserved()).isOne();
    assertThat(orders.account(order).orElseThrow().storeCredit()).isEqualTo(Money.ZERO);
    assertThat(newer.history(id)).isEqualTo(history);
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
    newer.report(provider.charge(id, newer.toPay(id)));
    if (kind == Kind.EXCHANGED_AFTER_SHIPMENT) {
      newer.ship(id);
    }
    if (kind.isExchange()) {
      orders
          .exchange(order, ReturnedItem.toStock(medium, 1), large, "exchange " + id)
          .orElseThrow();
    } else if (kind == Kind.CREDITED) {
      RenamedCalls.refundGoodwill(orders.asStoreCredit(), order, PART, newKey()).orElseThrow();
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
    assertThat(orders.account(order).orElseThrow().revenue()).isEqualTo(Money.ZERO);
    assertThat(newer.history(order.value()).toString()).doesNotContain("UNEXPLAINED");
    for (ProductOptionId option : List.of(medium, large)) {
      assertThat(engine.catalog().stockLevel(option)).contains(new StockLevel(option, 5, 0, 5, 0));
    }
  }

  private void onVersion8(Consumer<CardShopDriver> calls) {
    Release.VERSION_8.run(database, clock, calls);
  }
}
