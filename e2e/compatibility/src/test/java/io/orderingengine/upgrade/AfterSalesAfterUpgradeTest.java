package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the rows that a version 8 process has left in the kinds of order that version 9 added. */
@Tag("everything")
class AfterSalesAfterUpgradeTest {
  private static final Money PART = Money.of(300);
  private static final long REST = 700;

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private PaymentsApiShopDriver newer;
  private OrderingEngine engine;
  private Orders orders;
  private UserId user;
  private ProductOptionId medium;
  private ProductOptionId large;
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
    newer = new PaymentsApiShopDriver(StoredShop.load("v8/after-sales"), clock);
    engine = newer.engine;
    orders = engine.orders();
    assertThat(newer.drifts()).isEmpty();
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
    assertThat(newer.toPay(select(kind + " reversed"))).isEqualTo(REST);

    long id = select(kind + " reinstated");
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    newer.refundUnit(id, unit(kind).value());
    assertEverythingIsBack(kind);
  }

  private void cancels(Kind kind) {
    if (kind != Kind.EXCHANGED_AFTER_SHIPMENT) {
      select(kind + " cancelled");
      assertEverythingIsBack(kind);
    }
  }

  private void refunds(Kind kind) {
    long id = select(kind + " refunded");
    assertThat(newer.pendingRefundAmount(id)).isEqualTo(100);
    newer.refundUnit(id, unit(kind).value());
    assertEverythingIsBack(kind);
  }

  private void shipsAndTakesBack(Kind kind) {
    select(kind + " shipped");
    assertThat(engine.catalog().stockLevel(unit(kind)))
        .contains(new StockLevel(unit(kind), 4, 0, 4, 0));

    long id = select(kind + " returned");
    if (kind.isExchange()) {
      assertThat(newer.pendingRefundAmount(id)).isZero();
      newer.refund(id, current().refundableAmount().amount());
    }
    assertEverythingIsBack(kind);
  }

  @Test
  void claimThatVersion8DidNotReleaseCanBeUsedAndReleased() {
    select("claim cancelled");
    Coupon kept = engine.coupons().findByExternalId("claim cancelled").orElseThrow();
    assertThat(engine.coupons().findIssued(kept.id(), user).orElseThrow().status())
        .isEqualTo(IssuedCouponStatus.ISSUED);
    assertThat(kept.remaining()).isZero();

    select("claim paid late");
    Coupon released = engine.coupons().findByExternalId("claim paid late").orElseThrow();
    assertEverythingIsBack(Kind.CLAIMED);
    assertThat(engine.coupons().findIssued(released.id(), user)).isEmpty();
    assertThat(released.remaining()).isOne();
  }

  @Test
  void manualRefundAndTopUpPassTheAuditAndAreNoStoreCredit() {
    long id = select("through the balance");

    assertThat(engine.catalog().stockLevel(large).orElseThrow().reserved()).isOne();
    assertThat(orders.account(order).orElseThrow().storeCredit()).isEqualTo(Money.ZERO);
    assertThat(newer.history(id)).isEqualTo(StoredShop.text("v8/after-sales.txt").lines().toList());
  }

  /**
   * Selects a stored order. Each has its own user, and its own shirt with five units of two sizes.
   */
  private long select(String externalId) {
    Order found = orders.findByExternalId(externalId).orElseThrow();
    order = found.id();
    user = found.userId();
    ProductOption option =
        engine.catalog().findOption(found.items().get(0).optionId()).orElseThrow();
    Product shirt = engine.catalog().find(option.productId()).orElseThrow();
    medium = shirt.option("M").id();
    large = shirt.option("L").id();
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
}
