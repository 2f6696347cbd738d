package io.orderingengine.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

final class CheckoutEditingTest {
  private static final ProductOptionId MUG = ProductOptionId.of(1);
  private static final ProductOptionId PLATE = ProductOptionId.of(2);
  private static final Checkout EMPTY = Checkout.byVisitor();

  private static Checkout mugsAndPlate(long mugs) {
    return EMPTY
        .itemAtPrice(MUG, mugs, Money.of(900))
        .addDiscount(MUG, Money.of(100))
        .addCharge(MUG, Money.of(50))
        .item(PLATE, 1);
  }

  @Test
  void newQuantityKeepsPositionPriceAndAmounts() {
    Checkout changed = mugsAndPlate(3).changeQuantity(MUG, 2);
    assertThat(changed).isEqualTo(mugsAndPlate(2));
    assertThat(changed.items()).extracting(CheckoutItem::optionId).containsExactly(MUG, PLATE);
    assertThat(changed.quantity(MUG)).isEqualTo(2);
  }

  @Test
  void zeroRemovesItemWithItsPriceAndAmounts() {
    Checkout removed = mugsAndPlate(3).changeQuantity(MUG, 0);
    assertThat(removed.quantity(MUG)).isZero();
    assertThat(removed.item(MUG, 1)).isEqualTo(EMPTY.item(PLATE, 1).item(MUG, 1));
  }

  @Test
  void missingOptionIsAddedUnlessQuantityIsZero() {
    assertThat(EMPTY.changeQuantity(MUG, 2)).isEqualTo(EMPTY.item(MUG, 2));
    assertThat(EMPTY.changeQuantity(MUG, 0)).isEqualTo(EMPTY);
  }

  @Test
  void quantityOutOfRangeIsInvalid() {
    for (long quantity : new long[] {-1, Checkout.MAX_QUANTITY + 1}) {
      assertThatThrownBy(() -> mugsAndPlate(1).changeQuantity(MUG, quantity))
          .isInstanceOf(InvalidArgumentException.class);
    }
  }

  @Test
  void eitherKindOfCouponIsRemoved() {
    assertThat(EMPTY.claimCoupon(CouponId.of(1)).removeCoupon()).isEqualTo(EMPTY);
    assertThat(EMPTY.coupon(IssuedCouponId.of(1)).removeCoupon()).isEqualTo(EMPTY);
  }
}
