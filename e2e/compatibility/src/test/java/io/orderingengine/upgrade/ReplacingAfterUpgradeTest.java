package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.testing.SettableClock;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rows that a version 10 process has left in a replaced order and its successor. */
@Tag("everything")
class ReplacingAfterUpgradeTest {

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);

  @Test
  void latePaymentThatVersion10RecordedIsRefunded() {
    DataSource database = StoredShop.load("v10/late-payment");
    long replaced = StoredShop.orders(database).get(0);
    OrderId successor = OrderId.of(StoredShop.orders(database).get(1));

    try (var shop = new PaymentsApiShopDriver(database, clock)) {
      assertThat(shop.pendingRefundAmount(replaced)).isEqualTo(CardShopDriver.PRICE);
      assertThat(shop.engine.orders().find(successor).orElseThrow().state())
          .isEqualTo(OrderState.SHIPPED);
      assertThat(shop.history(replaced).toString())
          .contains("CANCELLED")
          .doesNotContain("UNEXPLAINED");
      assertThat(shop.drifts()).isEmpty();
    }
  }

  @Test
  void codeOfASuccessorThatVersion10CancelledIsReleased() {
    try (var shop = new PaymentsApiShopDriver(StoredShop.load("v10/cancelled-successor"), clock)) {
      assertThat(shop.engine.coupons().find(CouponId.of(30_001)).orElseThrow().remaining()).isOne();
      assertThat(shop.drifts()).isEmpty();
    }
  }
}
