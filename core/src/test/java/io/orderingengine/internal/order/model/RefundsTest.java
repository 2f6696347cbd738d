package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.CUP;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.MUG_LINE;
import static io.orderingengine.internal.order.model.TestOrder.bowls;
import static io.orderingengine.internal.order.model.TestOrder.line;
import static io.orderingengine.internal.order.model.TestOrder.mugs;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.internal.order.model.TestOrder.placedWithFee;
import static io.orderingengine.internal.order.model.TestOrder.refundOf;
import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.REFUNDED;
import static io.orderingengine.order.OrderState.SHIPPED;
import static io.orderingengine.order.OrderState.SHIPPED_UNPAID;
import static io.orderingengine.order.OrderStatus.PLACED;
import static io.orderingengine.order.RepaymentReason.CANCELLATION;
import static io.orderingengine.order.RepaymentReason.REFUND;
import static io.orderingengine.order.ReturnedItem.discarded;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.Debit;
import io.orderingengine.internal.order.model.Effects.Lose;
import io.orderingengine.internal.order.model.Effects.Restock;
import io.orderingengine.internal.order.model.Effects.ReverseSale;
import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.order.AmbiguousReturn;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A {@link GrantedRefund} lists: amount, to balance, deducted, released, already returned, units.
 */
class RefundsTest {
  @Test
  void returnedUnitIsRestockedAndRefundedThroughProvider() {
    TestOrder order = placed().paidByCard().shipped().takesBack(toStock(MUG, 1));
    assertThat(order.change()).isEqualTo(ChangeType.REFUNDED);
    assertThat(order.granted()).isEqualTo(new GrantedRefund(1_000, 0, 0, 0, 0, 1));
    assertThat(order.pending()).containsExactly(new Pending(CARD, 1_000, REFUND));
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 1, 1), new ReverseSale(MUG_LINE, 1));
    assertThat(order.onBalance()).isEmpty();
    assertThat(order.units(MUG_LINE)).isEqualTo(new Units(3, 3, 1, 1, 1));
    assertThat(order.state()).isEqualTo(SHIPPED);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
  }

  @Test
  void discardedReturnIsNotRestocked() {
    TestOrder order = placed().paidByCard().shipped().takesBack(discarded(MUG, 2));
    assertThat(order.onStock()).containsExactly(new ReverseSale(MUG_LINE, 2));
    assertThat(order.units(MUG_LINE)).isEqualTo(new Units(3, 3, 2, 2, 0));
  }

  @Test
  void unshippedUnitsAreRestockedOrLost() {
    TestOrder order = placed(mugs(5)).paidByCard().takesBack(discarded(MUG, 2), toStock(MUG, 1));
    assertThat(order.onStock())
        .containsExactlyInAnyOrder(
            new Lose(MUG.value(), 2), new Restock(MUG.value(), 1, 0), new ReverseSale(MUG_LINE, 3));
    assertThat(order.units(MUG_LINE)).isEqualTo(new Units(5, 0, 3, 0, 1));
  }

  @Test
  void returningAllUnitsRefundsOrderButNotItsFee() {
    TestOrder order = placedWithFee(500, mugs(3)).paidByCard().takesBack(toStock(MUG, 3));
    assertThat(order.granted().amount()).isEqualTo(3_000);
    assertThat(order.state()).isEqualTo(REFUNDED);
    assertThat(order.facts().goods().shippedAt()).isNull();
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
    assertThat(order.refunds(500).facts().paymentStatus()).isEqualTo(PaymentStatus.REFUNDED);
  }

  @Test
  void paymentIsRefundedOnlyOnceFreeUnitsAreBackToo() {
    TestOrder order = placed(mugs(1), line(CUP, 1, Line.Price.FREE)).paidByCard();
    assertThat(order.takesBack(toStock(MUG, 1)).facts().paymentStatus())
        .isEqualTo(PaymentStatus.PARTLY_REFUNDED);
    assertThat(order.takesBack(toStock(CUP, 1)).facts().paymentStatus())
        .isEqualTo(PaymentStatus.REFUNDED);
  }

  /** The example of "Returns" in docs/guide/refunds.md. */
  @Test
  void returnFeeAndCancellationAddUpToAmountPaid() {
    Line bowl = line(BOWL, 1, new Line.Price(20_000, 4_000, 4_000, 1_280));
    Line mugs = line(MUG, 2, new Line.Price(1_000, 0, 0, 160));
    TestOrder order = placedWithFee(3_000, bowl, mugs).withPoints(5_000);
    assertThat(order.due()).isEqualTo(17_440);
    order.paidByCard().takesBack(toStock(MUG, 1)).refunds(3_000).cancelled();
    assertThat(order.pending())
        .containsExactly(
            new Pending(CARD, 1_080, REFUND),
            new Pending(CARD, 3_000, REFUND),
            new Pending(CARD, 13_360, CANCELLATION));
    assertThat(order.onBalance()).containsExactly(new Credit(5_000));
  }

  @Test
  void refundsGoToProviderFirstAndThenToBalance() {
    TestOrder order = placed().withPoints(1_500).paidByCard().takesBack(toStock(MUG, 2));
    assertThat(order.granted()).isEqualTo(new GrantedRefund(2_000, 500, 0, 0, 0, 2));
    assertThat(order.pending()).containsExactly(new Pending(CARD, 1_500, REFUND));
    assertThat(order.onBalance()).containsExactly(new Credit(500));
    assertThat(order.refunds(300).granted()).isEqualTo(new GrantedRefund(300, 300, 0, 0, 0, 0));
  }

  @Test
  void sharedRefundsAreProportionalAndAddUpToEachPart() {
    TestOrder order =
        placed()
            .given(facts -> facts.with(new Funding(0, 0, 0, 0, true, RefundSplit.NONE)))
            .withPoints(1_000)
            .paidByCard();
    assertThat(order.refunds(1_000).onBalance()).containsExactly(new Credit(334));
    assertThat(order.refunds(1_000).onBalance()).containsExactly(new Credit(333));
    assertThat(order.refunds(1_000).onBalance()).containsExactly(new Credit(333));
    assertThat(order.pending()).extracting(Pending::amount).containsExactly(666L, 667L, 667L);
  }

  @Test
  void freeOrderHasNoRefundsToShare() {
    TestOrder order =
        placed(line(CUP, 1, Line.Price.FREE))
            .given(facts -> facts.with(new Funding(0, 0, 0, 0, true, RefundSplit.NONE)))
            .accepts(SalesOrder::pay);
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(order.takesBack(toStock(CUP, 1)).granted().amount()).isZero();
  }

  @Test
  void orderPaidFromBalanceIsRefundedToBalance() {
    TestOrder order = placed().accepts(SalesOrder::pay).takesBack(toStock(MUG, 1));
    assertThat(order.onBalance()).containsExactly(new Credit(1_000));
    assertThat(order.pending()).isEmpty();
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
  }

  @Test
  void refundOfAllMoneyLeavesUnitsReserved() {
    TestOrder order = placed().paidByCard().refunds(2_999);
    assertThat(order.onStock()).isEmpty();
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
    assertThat(order.facts().isRefundedButUnshipped()).isFalse();

    assertThat(order.refunds(1).state()).isEqualTo(REFUNDED);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(order.facts().isRefundedButUnshipped()).isTrue();
    assertThat(order.shipped().facts().isRefundedButUnshipped()).isFalse();
  }

  @Test
  void refundsNeverExceedPaymentAmount() {
    TestOrder order =
        placed()
            .paidByCard()
            .refunds(2_500)
            .rejects(
                o -> o.refundGoodwill(Money.of(501)),
                new TooMuchRefunded(ID, Money.of(501), Money.of(500)));
    assertThat(order.takesBack(toStock(MUG, 3)).granted().amount()).isEqualTo(500);
  }

  @Test
  void onlyPaidOrAcceptedOrderIsRefundable() {
    var unpaid = new NotRefundable(ID, PLACED);
    placed()
        .rejects(o -> o.refundGoodwill(Money.of(1)), unpaid)
        .rejects(refundOf(toStock(MUG, 9)), unpaid);
    placed()
        .paidByCard()
        .cancelled()
        .rejects(o -> o.refundGoodwill(Money.of(1)), new NotRefundable(ID, OrderStatus.CANCELLED));
  }

  @Test
  void shopWithholdsAtMostValueOfEachReturnedItem() {
    TestOrder order = placed(mugs(5), bowls(1)).paidByCard().takesBack(toStock(MUG, 1));
    order.takesBack(
        toStock(MUG, 1).keep(Money.of(300)),
        discarded(MUG, 2).keep(Money.of(9_000)),
        toStock(BOWL, 1));
    assertThat(order.granted().amount()).isEqualTo(700 + 2_000);
  }

  @Test
  void shopWithholdsAtMostWhatIsLeftToRefund() {
    TestOrder order = placed().paidByCard().refunds(2_800);
    assertThat(order.takesBack(toStock(MUG, 1).keep(Money.of(500))).granted().amount()).isZero();
    assertThat(order.facts().money().refunded()).isEqualTo(2_800);
  }

  @Test
  void withheldMoneyCanBeRefundedLater() {
    TestOrder order = placed().paidByCard().takesBack(toStock(MUG, 3).keep(Money.of(300)));
    assertThat(order.refunds(300).granted().amount()).isEqualTo(300);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(order.pending()).extracting(Pending::amount).containsExactly(2_700L, 300L);
  }

  @Test
  void refundBeyondWithheldMoneyIsPaidInFull() {
    TestOrder order = placed().paidByCard().takesBack(toStock(MUG, 1).keep(Money.of(300)));
    assertThat(order.refunds(500).granted().amount()).isEqualTo(500);
  }

  @Test
  void onlyRemainingUnitsOfOrderCanBeReturned() {
    placed()
        .paidByCard()
        .takesBack(toStock(MUG, 1))
        .rejects(refundOf(toStock(MUG, 2), discarded(MUG, 1)), new TooManyReturned(ID, MUG, 3, 2))
        .rejects(refundOf(toStock(MUG, 1), toStock(BOWL, 1)), new TooManyReturned(ID, BOWL, 1, 0));
  }

  @Test
  void originLimitsUnitsThatCanBeReturned() {
    placed()
        .paidByCard()
        .ships(MUG, 1)
        .rejects(refundOf(toStock(MUG, 2).fromCustomer()), new TooManyReturned(ID, MUG, 2, 1))
        .rejects(refundOf(toStock(MUG, 3).neverShipped()), new TooManyReturned(ID, MUG, 3, 2))
        .rejects(refundOf(toStock(MUG, 4)), new TooManyReturned(ID, MUG, 4, 3));
  }

  @Test
  void returnOfPartlyShippedItemMustSayWhichUnitsAreMeant() {
    var ambiguous = new AmbiguousReturn(ID, MUG, 1, 2);
    placed()
        .paidByCard()
        .ships(MUG, 1)
        .rejects(refundOf(toStock(MUG, 1)), ambiguous)
        .rejects(refundOf(toStock(MUG, 2), discarded(MUG, 1)), ambiguous);
  }

  @Test
  void returnOfAllUnitsAlikeNeedsNoOrigin() {
    TestOrder restocked = placed().paidByCard().ships(MUG, 1).takesBack(toStock(MUG, 3));
    assertThat(restocked.units(MUG_LINE)).isEqualTo(new Units(3, 1, 3, 1, 3));
    assertThat(restocked.onStock())
        .contains(new Restock(MUG.value(), 1, 1), new Restock(MUG.value(), 2, 0));
    TestOrder lost = placed().paidByCard().ships(MUG, 1).takesBack(discarded(MUG, 3));
    assertThat(lost.units(MUG_LINE)).isEqualTo(new Units(3, 1, 3, 1, 0));
  }

  @Test
  void itemWithoutOriginTakesWhatItemsWithOriginLeave() {
    TestOrder order = placed(mugs(4), bowls(1)).paidByCard().ships(MUG, 1);
    order.takesBack(
        discarded(MUG, 2), toStock(MUG, 1).fromCustomer(), toStock(BOWL, 1).neverShipped());
    assertThat(order.units(MUG_LINE)).isEqualTo(new Units(4, 1, 3, 1, 1));
    assertThat(order.onStock()).contains(new Restock(MUG.value(), 1, 1), new Lose(MUG.value(), 2));
  }

  @Test
  void itemsOfOneOptionAndOriginAreMerged() {
    var returns = new ItemReturns(List.of(toStock(MUG, 1), toStock(MUG, 2), discarded(MUG, 4)));
    assertThat(returns.groups()).containsExactly(new ItemReturns.Group(MUG.value(), null, 7, 3));
  }

  /** The example of "Refunds in the provider's dashboard" in docs/operations/failed-refunds.md. */
  @Test
  void refundDeductsWhatDashboardRefundHasReturned() {
    TestOrder order = placed().paidByCard().refundedInDashboard(300).takesBack(toStock(MUG, 1));
    assertThat(order.granted()).isEqualTo(new GrantedRefund(1_000, 0, 0, 0, 300, 1));
    assertThat(order.refunds(300).pending())
        .extracting(Pending::amount)
        .containsExactly(700L, 300L);
  }

  @Test
  void refundAfterChargebackLowersAmountDue() {
    TestOrder order = placed().paidByCard().chargedBack(1_500).takesBack(toStock(MUG, 1));
    assertThat(order.granted()).isEqualTo(new GrantedRefund(1_000, 0, 0, 0, 1_000, 1));
    assertThat(order.due()).isEqualTo(500);
    assertThat(order.pending()).isEmpty();
  }

  @Test
  void balanceThatRepaidChargebackIsRefundedBeforeProvider() {
    TestOrder order = placed().paidByCard().chargedBack(1_500).accepts(SalesOrder::pay);
    assertThat(order.refunds(1_000).granted())
        .isEqualTo(new GrantedRefund(1_000, 0, 0, 1_000, 0, 0));
    assertThat(order.refunds(800).onBalance()).containsExactly(new Credit(500));
    assertThat(order.pending()).containsExactly(new Pending(CARD, 300, REFUND));
  }

  @Test
  void refundOfInvoiceLowersAmountDue() {
    TestOrder order = placed(mugs(7)).invoiced().shipped().takesBack(toStock(MUG, 4));
    assertThat(order.granted()).isEqualTo(new GrantedRefund(4_000, 0, 4_000, 0, 0, 4));
    assertThat(order.due()).isEqualTo(3_000);
    assertThat(order.refunds(500).granted()).isEqualTo(new GrantedRefund(500, 0, 500, 0, 0, 0));
    assertThat(order.state()).isEqualTo(SHIPPED_UNPAID);
    assertThat(order.accepts(SalesOrder::pay).onBalance()).containsExactly(new Debit(2_500));
  }

  @Test
  void refundBeyondAmountDuePaysInvoiceAndGoesToProvider() {
    TestOrder order =
        placed().invoiced().shipped().receives(CARD, 2_500).takesBack(toStock(MUG, 1));
    assertThat(order.granted()).isEqualTo(new GrantedRefund(1_000, 0, 500, 0, 0, 1));
    assertThat(order.state()).isEqualTo(SHIPPED);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 500, REFUND));
  }

  @Test
  void fullReturnCancelsUnpaidInvoiceAndReleasesCoupon() {
    TestOrder order =
        placed().withCoupon().withPoints(400).invoiced().shipped().takesBack(toStock(MUG, 3));
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE);
    assertThat(order.onBalance()).containsExactly(new Credit(400));
  }

  @Test
  void fullReturnDoesNotCancelInvoiceWithProviderPayment() {
    TestOrder order = placed().invoiced().shipped().receives(CARD, 500).takesBack(toStock(MUG, 3));
    assertThat(order.state()).isEqualTo(REFUNDED);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 500, REFUND));
  }

  @Test
  void feeOfUnshippedInvoiceAwaitsPaymentAfterFullReturn() {
    TestOrder order = placedWithFee(500, mugs(3)).invoiced().takesBack(toStock(MUG, 3));
    assertThat(order.state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(order.due()).isEqualTo(500);
  }

  @Test
  void refundOfWholeInvoiceIsWaiverOnlyBeforeShipment() {
    TestOrder unshipped = placed().invoiced().refunds(3_000);
    assertThat(unshipped.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(unshipped.facts().paymentStatus()).isEqualTo(PaymentStatus.PAID);
    TestOrder shipped = placed().invoiced().shipped().refunds(3_000);
    assertThat(shipped.state()).isEqualTo(REFUNDED);
    assertThat(shipped.facts().paymentStatus()).isEqualTo(PaymentStatus.REFUNDED);
  }

  @Test
  void returnThatEndsDiscountedInvoiceIsWaiverOnlyBeforeShipment() {
    TestOrder unshipped = placed().invoiced().refunds(2_000).takesBack(toStock(MUG, 1));
    assertThat(unshipped.state()).isEqualTo(AWAITING_SHIPMENT);
    TestOrder shipped = placed().invoiced().shipped().refunds(2_000).takesBack(toStock(MUG, 1));
    assertThat(shipped.state()).isEqualTo(REFUNDED);
  }

  @Test
  void invoiceWhosePaidUnitsWereAllRefundedIsNotWaived() {
    TestOrder order =
        placed(mugs(1), line(CUP, 1, Line.Price.FREE)).invoiced().takesBack(toStock(MUG, 1));
    assertThat(order.state()).isEqualTo(REFUNDED);
  }
}
