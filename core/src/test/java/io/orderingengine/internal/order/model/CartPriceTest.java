package io.orderingengine.internal.order.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class CartPriceTest {
  private final CartPrice cart = new CartPrice(2);

  private void apply(NewCoupon coupon) {
    var issued = new CustomerCoupon(7, false, Instant.MAX, coupon.terms(), null);
    assertThat(cart.applyCoupon(IssuedCouponId.of(1), issued, 7, Instant.EPOCH)).isNull();
  }

  @Test
  void discountsApplyInSequenceAndOnlyToTheGoods() {
    cart.addFee(500);
    cart.addLine(1, 600, 2, 200, 120);
    cart.addLine(2, 3_000, 1, 0, 300);
    cart.discountOrder(400);
    apply(NewCoupon.percent(10, 1));

    assertThat(cart.total()).isEqualTo(5_120);
    assertThat(cart.fee()).isEqualTo(500);
    assertThat(cart.orderDiscount()).isEqualTo(400);
    assertThat(cart.couponDiscount()).isEqualTo(360);
    assertThat(cart.discount()).isEqualTo(960);
    assertThat(cart.payment()).isEqualTo(4_160);
    assertThat(cart.lines())
        .containsExactly(new Line.Price(600, 200, 390, 120), new Line.Price(3_000, 0, 570, 300));
  }

  @Test
  void discountsNeverExceedPriceOfGoods() {
    cart.addLine(3, 1_000, 1, 1_500, 0);
    cart.addLine(4, 2_000, 1, 300, 0);
    cart.discountOrder(5_000);

    assertThat(cart.orderDiscount()).isEqualTo(1_700);
    assertThat(cart.payment()).isZero();
    assertThat(cart.lines())
        .containsExactly(
            new Line.Price(1_000, 1_000, 1_000, 0), new Line.Price(2_000, 300, 2_000, 0));
  }

  @Test
  void balancePaysAtMostThePayment() {
    cart.addLine(5, 1_000, 1, 100, 0);

    assertThat(cart.balancePart(899)).isEqualTo(899);
    assertThat(cart.balancePart(901)).isEqualTo(900);
  }

  @Test
  void lineThatOverflowsTheTotalIsLeftOut() {
    cart.addLine(6, 1, 1, 0, 0);

    assertThatThrownBy(() -> cart.addLine(7, Long.MAX_VALUE, 1, 5, 0))
        .isInstanceOf(ArithmeticException.class);
    assertThat(cart.payment()).isOne();
    assertThat(cart.lines()).hasSize(1);
  }
}
