package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.BOWL_LINE;
import static io.orderingengine.internal.order.model.TestOrder.CUP;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.MUG_LINE;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RefundPartTooLarge;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RefundPartsTest {
  private static final NewRefund REMAINING_FEE = NewRefund.empty().remainingFee();
  private static final long NEW_LINE = 1_000;

  private final AtomicLong ids = new AtomicLong(NEW_LINE);
  private final TestOrder order = unpaid().paidByCard();

  private static TestOrder unpaid() {
    return TestOrder.placedWithFee(500, TestOrder.mugs(3), TestOrder.bowls(1));
  }

  @Test
  void oneNoteHasUnitsReductionsAndFee() {
    order.grants(reduction(MUG, 300));

    NoteAmounts note =
        order.grants(reduction(MUG, 50).item(toStock(MUG, 1)).remainingFee()).note(0);

    assertThat(note.amount()).isEqualTo(1_450);
    assertThat(note.ofLines() + note.fee()).isEqualTo(1_500);
    assertThat(note.earlierReductions().get(MUG_LINE)).isEqualTo(100);
    assertThat(note.reductions()).isEqualTo(Map.of(MUG_LINE, 50L));
    assertThat(note.fee()).isEqualTo(500);
    assertThat(refundable(MUG_LINE)).isEqualTo(1_750);
  }

  @Test
  void returnsDeductTheirShareAndLastUnitTakesRest() {
    order.grants(reduction(MUG, 100));

    assertThat(
            Stream.of(MUG, BOWL, MUG, MUG)
                .map(option -> order.takesBack(toStock(option, 1)).granted().amount()))
        .containsExactly(967L, 2_000L, 967L, 966L);
  }

  @Test
  void reductionIsLimitedToUnitsThatRemain() {
    order
        .grants(reduction(MUG, 300))
        .rejects(
            order.grantOf(reduction(MUG, 1_801).item(toStock(MUG, 1))), tooLarge(MUG, 1_801, 1_800))
        .rejects(order.grantOf(reduction(CUP, 1)), tooLarge(CUP, 1, 0))
        .grants(reduction(MUG, 2_700))
        .rejects(
            order.grantOf(reduction(MUG, 1).addReduction(BOWL, Money.of(1))), tooLarge(MUG, 1, 0));
  }

  @Test
  void feeIsRefundedOnce() {
    order
        .grants(fee(200))
        .rejects(order.grantOf(fee(301)), tooLarge(null, 301, 300))
        .grants(fee(300))
        .rejects(order.grantOf(REMAINING_FEE), tooLarge(null, 500, 0));

    assertThat(order.grants(REMAINING_FEE.item(toStock(MUG, 1))).note(0).parts()).isEmpty();
    assertThat(order.grants(reduction(MUG, 1).remainingFee()).granted().amount()).isEqualTo(1);
  }

  @Test
  void plainRefundsAndKeptAmountsLimitEveryPart() {
    order.refunds(4_100).takesBack(toStock(MUG, 1).keep(Money.of(50)));

    assertThat(refundable(BOWL_LINE)).isEqualTo(400);
    order.rejects(order.grantOf(reduction(BOWL, 401)), tooLarge(BOWL, 401, 400));
    assertThat(order.grants(reduction(BOWL, 150).remainingFee()).note(0).fee()).isEqualTo(250);
  }

  @Test
  void shopKeepsAtMostTheReducedValueOfTheNamedUnits() {
    ReturnedItem intact = toStock(MUG, 1);
    ReturnedItem ruined = intact.keep(Money.of(9_000));

    for (ReturnedItem[] items : new ReturnedItem[][] {{intact, ruined}, {ruined, intact}}) {
      TestOrder reduced = unpaid().paidByCard().grants(reduction(MUG, 300)).takesBack(intact);

      assertThat(reduced.takesBack(items).granted().amount()).isEqualTo(900);
    }
  }

  @Test
  void exchangeMovesShareToReplacement() {
    order.grants(reduction(MUG, 300));

    assertThat(exchange(MUG, CUP))
        .containsExactly(new RefundPart(MUG_LINE, -100), new RefundPart(NEW_LINE, 100));
    assertThat(exchange(BOWL, BOWL)).isEmpty();
    assertThat(order.takesBack(toStock(CUP, 1)).granted().amount()).isEqualTo(900);
  }

  @Test
  void linesOfOneOptionShareReductionByValue() {
    exchange(BOWL, MUG);

    assertThat(order.grants(reduction(MUG, 500)).note(0).reductions())
        .isEqualTo(Map.of(MUG_LINE, 300L, NEW_LINE, 200L));
  }

  @Test
  void cancellationDeductsReductionsAndRefundsRemainingFee() {
    order.grants(reduction(MUG, 300).fee(Money.of(100))).takesBack(toStock(BOWL, 1));

    NoteAmounts note = NoteAmounts.ofCancellation(order.facts(), order.parts());

    assertThat(note.amount()).isEqualTo(3_100);
    assertThat(note.parts())
        .containsExactly(new RefundPart(MUG_LINE, -300), new RefundPart(null, 400));
  }

  @Test
  void quoteEqualsNoteOfPartlyPaidInvoice() {
    TestOrder invoice = unpaid().invoiced().grants(fee(100)).receives(TestOrder.CARD, 5_000);
    NewRefund refund = reduction(BOWL, 70).item(toStock(MUG, 1)).remainingFee();

    NoteAmounts quote = quote(invoice, refund).orElseThrow();

    assertThat(quote.deducted()).isEqualTo(400);
    assertThat(quote).isEqualTo(invoice.grants(refund).note(0));
  }

  @Test
  void unconfirmedOrderHasNothingToRefund() {
    TestOrder unpaid = unpaid();

    assertThat(unpaid.parts().refundableFee(unpaid.facts())).isZero();
    assertThat(quote(unpaid, REMAINING_FEE).rejection())
        .contains(new NotRefundable(ID, OrderStatus.PLACED));
  }

  @Test
  void unitsAloneNeedNoParts() {
    assertThat(RefundParts.areIn(fee(0).item(toStock(MUG, 1)))).isFalse();
    assertThat(List.of(fee(1), REMAINING_FEE, reduction(MUG, 1))).allMatch(RefundParts::areIn);
  }

  private List<RefundPart> exchange(ProductOptionId from, ProductOptionId to) {
    return order
        .accepts(o -> o.exchange(toStock(from, 1), to, order.parts(), ids::getAndIncrement))
        .note(0)
        .parts();
  }

  private long refundable(long lineId) {
    Goods goods = order.facts().goods();
    return order.parts().refundable(order.facts())[goods.lines().indexOf(goods.line(lineId))];
  }

  private static Outcome<NoteAmounts> quote(TestOrder order, NewRefund refund) {
    return RefundPlan.quote(order.facts(), order.parts(), refund, TestOrder.NOW);
  }

  private static NewRefund reduction(ProductOptionId option, long amount) {
    return NewRefund.empty().addReduction(option, Money.of(amount));
  }

  private static NewRefund fee(long amount) {
    return NewRefund.empty().fee(Money.of(amount));
  }

  private static RefundPartTooLarge tooLarge(
      @Nullable ProductOptionId option, long requested, long left) {
    return new RefundPartTooLarge(ID, option, Money.of(requested), Money.of(left));
  }
}
