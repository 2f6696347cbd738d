package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.CARD;
import static io.orderingengine.internal.order.mapper.TestRows.paidByCard;
import static io.orderingengine.internal.order.mapper.TestRows.placed;
import static io.orderingengine.internal.order.model.Disposal.RESTOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.order.model.CustomerCoupon;
import io.orderingengine.internal.order.model.Funding;
import io.orderingengine.internal.order.model.RefundSplit;
import io.orderingengine.internal.order.model.SalesOrder;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A {@link Funding} lists: balance part, chosen part, settled, held, shares refunds. */
class FundingEncodingTest {
  private static TestRows placedWith500Points() {
    return placed().withColumn("balanceAmount", 500L);
  }

  private static void assertColumns(TestRows rows, Long outside, Long chosen, Funding decoded) {
    assertThat(rows.order().outsideAmount()).as("outside_amount").isEqualTo(outside);
    assertThat(rows.order().chosenBalanceAmount()).as("chosen_balance_amount").isEqualTo(chosen);
    assertThat(rows.facts().funding()).isEqualTo(decoded);
  }

  @Test
  void ordinaryOrdersNeedNoValues() {
    assertColumns(
        placed().change(SalesOrder::pay),
        null,
        null,
        new Funding(3_000, 0, 0, 0, false, RefundSplit.NONE));
    TestRows rows = placedWith500Points().receive(CARD, 2_500);
    assertColumns(rows, null, null, new Funding(500, 500, 0, 2_500, false, RefundSplit.NONE));
    assertColumns(
        rows.refund(1_000), null, null, new Funding(500, 500, 0, 1_500, false, RefundSplit.NONE));
    assertColumns(
        rows.change(o -> o.cancel(RESTOCK)),
        null,
        null,
        new Funding(500, 500, 0, 0, false, RefundSplit.NONE));
  }

  @Test
  void partialPaymentIsStored() {
    assertColumns(
        placed().receive(CARD, 1_000),
        1_000L,
        null,
        new Funding(0, 0, 0, 1_000, false, RefundSplit.NONE));
  }

  @Test
  void amountOfSeveralPaymentsIsStoredAlthoughStatusImpliesIt() {
    assertColumns(
        placed().receive(CARD, 1_000).receive("pi_2", 2_000),
        3_000L,
        null,
        new Funding(0, 0, 0, 3_000, false, RefundSplit.NONE));
  }

  @Test
  void fullChargebackIsStoredAsZero() {
    TestRows rows = paidByCard().chargeBack(3_000);
    assertColumns(rows, 0L, null, new Funding(0, 0, 0, 0, false, RefundSplit.NONE));
    assertColumns(
        rows.change(SalesOrder::pay),
        0L,
        null,
        new Funding(0, 0, 3_000, 0, false, RefundSplit.NONE));
    assertThat(rows.order().settledAmount()).isEqualTo(3_000);
  }

  @Test
  void changedBalancePartOverridesPartOfCheckout() {
    TestRows rows = placedWith500Points().change(o -> o.payFromBalance(Money.ZERO));
    assertColumns(rows, null, 0L, new Funding(0, 0, 0, 0, false, RefundSplit.NONE));
    assertThat(rows.order().balanceAmount()).isEqualTo(500);
  }

  @Test
  void orderThatBalanceHasPaidKeepsEarlierChoice() {
    TestRows rows = placed().change(o -> o.payFromBalance(Money.of(800))).change(SalesOrder::pay);
    assertColumns(rows, null, 800L, new Funding(3_000, 800, 0, 0, false, RefundSplit.NONE));
  }

  @Test
  void choiceAboveDiscountedPriceIsLowered() {
    var terms = new CouponTerms(Money.of(2_700), 0, null, Money.ZERO, null);
    var coupon = new CustomerCoupon(0, false, Instant.MAX, terms, null);
    TestRows rows =
        placedWith500Points().change(o -> o.applyCoupon(IssuedCouponId.of(5), id -> coupon));
    assertColumns(rows, null, 300L, new Funding(300, 300, 0, 0, false, RefundSplit.NONE));
  }

  @Test
  void balancePartExcludesWaivedAmount() {
    TestRows rows = placed().change(o -> o.waive(Money.of(400))).change(SalesOrder::pay);
    assertThat(rows.order().deductedAmount()).isEqualTo(400);
    assertColumns(rows, null, null, new Funding(2_600, 0, 0, 0, false, RefundSplit.NONE));
  }

  @Test
  void impliedAmountFollowsSharedRefunds() {
    TestRows rows =
        placedWith500Points().withColumn("isShared", true).receive(CARD, 2_500).refund(600);
    assertColumns(rows, null, null, new Funding(500, 500, 0, 2_000, true, RefundSplit.NONE));
  }
}
