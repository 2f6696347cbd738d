package io.orderingengine.internal.order.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotApplicable;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.TaxRates;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CartPriceTest {
  private final CartPrice cart = new CartPrice(2);

  private void apply(NewCoupon coupon) {
    var issued = new CustomerCoupon(7, false, Instant.MAX, coupon.terms(), null);
    assertThat(cart.applyCoupon(IssuedCouponId.of(1), issued, 7, Instant.EPOCH)).isNull();
  }

  private @Nullable Rejection applyTenPercentTo(long optionId) {
    var scope = new CustomerCoupon.Scope(CouponId.of(2), Set.of(optionId));
    var issued = new CustomerCoupon(7, false, Instant.MAX, NewCoupon.percent(10, 1).terms(), scope);
    return cart.applyCoupon(IssuedCouponId.of(1), issued, 7, Instant.EPOCH);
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
  void couponForOneOptionDiscountsWhatItsLineStillCosts() {
    cart.addLine(1, 600, 2, 200, 0);
    cart.addLine(2, 3_000, 1, 0, 0);
    cart.discountOrder(400);

    assertThat(applyTenPercentTo(2)).isNull();
    assertThat(cart.couponDiscount()).isEqualTo(270);
    assertThat(cart.lines())
        .containsExactly(new Line.Price(600, 200, 300, 0), new Line.Price(3_000, 0, 570, 0));
  }

  @Test
  void eachFurtherCouponDiscountsWhatIsLeft() {
    cart.addLine(1, 1_000, 1, 0, 0);
    cart.addLine(2, 3_000, 1, 0, 0);
    var tenPercent = NewCoupon.percent(10, 1).terms();

    assertThat(cart.deductCoupon(tenPercent, Set.of(1L))).isEqualTo(100);
    assertThat(cart.deductCoupon(tenPercent, null)).isEqualTo(390);
    assertThat(cart.lines()).map(Line.Price::discountShare).containsExactly(190L, 300L);
  }

  @Test
  void couponForAnotherOptionIsRejected() {
    cart.addLine(1, 600, 2, 0, 0);

    assertThat(applyTenPercentTo(2))
        .isEqualTo(new CouponNotApplicable(IssuedCouponId.of(1), CouponId.of(2)));
    assertThat(cart.discount()).isZero();
  }

  @Test
  void taxIsAddedToWhatTheDiscountsHaveLeft() {
    var taxed = new CartPrice(1, TaxRates.percentAdded(10));
    taxed.addLine(1, 1_000, 2, 200, 0);
    taxed.discountOrder(300);
    taxed.applyTax();

    assertThat(taxed.lines()).containsExactly(new Line.Price(1_000, 200, 500, 150));
    assertThat(taxed.payment()).isEqualTo(1_650);
  }

  @Test
  void taxedTotalLeavesRoomForTheTax() {
    var taxed = new CartPrice(2, TaxRates.percentAdded(100));
    taxed.addLine(1, Long.MAX_VALUE / 2, 1, 0, 0);

    assertThatThrownBy(() -> taxed.addLine(2, 1, 1, 0, 0)).isInstanceOf(ArithmeticException.class);
    assertThat(taxed.total()).isEqualTo(Long.MAX_VALUE / 2);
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
