package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.MUG_LINE;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.OTHER_CARD;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.order.RepaymentReason.REFUND;
import static io.orderingengine.order.RepaymentReason.UNUSABLE_PAYMENT;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.Debit;
import io.orderingengine.internal.order.model.Effects.Restock;
import io.orderingengine.internal.order.model.Effects.StoreCredit;
import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.internal.order.model.TestOrder.Verb;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotEditable;
import io.orderingengine.order.NotEditable.Cause;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the edits of an order: their difference, its payment, and how a pending edit ends. */
final class EditingTest {
  private static final Instant EDIT_DEADLINE = DEADLINE.plusSeconds(3_600);
  private static final long ADDED_LINE = 200;
  private static final RefundParts NO_PARTS = new RefundParts(0, List.of());

  /** A bowl for 2,000 and a fee of 300 take the place of a mug, so the difference is 1,300. */
  private static final EditPlan UPGRADE =
      new EditPlan(1, List.of(added(BOWL, 2_000)), 300, mugs(1));

  private static Line added(ProductOptionId option, long price) {
    return added(ADDED_LINE, option, price, NOW);
  }

  private static Line added(long id, ProductOptionId option, long price, Instant time) {
    return new Line(
        id, option.value(), new Line.Price(price, 0, 0, 0), new Units(1, 0, 0, 0, 0), time);
  }

  private static List<CheckoutItem> mugs(long units) {
    return List.of(new CheckoutItem(MUG, units));
  }

  private static EditPlan adding(Line line) {
    return new EditPlan(1, List.of(line), 0, List.of());
  }

  private static EditPlan removing(long units) {
    return new EditPlan(1, List.of(), 0, mugs(units));
  }

  private static Verb edit(EditPlan plan) {
    return edit(plan, NewEdit.empty());
  }

  private static Verb edit(EditPlan plan, NewEdit wish) {
    return order -> order.editing().begin(new Editing.Draft(plan, NO_PARTS), wish, EDIT_DEADLINE);
  }

  private static TestOrder withPendingEdit() {
    return placed().paidByCard().accepts(edit(UPGRADE));
  }

  private static void assertRefused(TestOrder order, Cause cause) {
    order.rejects(each -> each.editing().check(), new NotEditable(ID, cause));
  }

  private static void assertDropped(TestOrder order) {
    assertThat(order.edit()).isEqualTo(new Editing.Result(UPGRADE, Edit.State.DROPPED, 0, 0));
    assertThat(order.onStock()).contains(new Restock(BOWL.value(), 1, 0));
    assertThat(order.facts().lifecycle().edits()).isEqualTo(new EditStatus(1, 0));
    assertThat(order.facts().pricing().price()).isEqualTo(3_000);
  }

  @Test
  void orderKeepsItsItemsUntilTheDifferenceIsPaid() {
    TestOrder order = withPendingEdit();

    assertThat(order.edit()).isEqualTo(new Editing.Result(UPGRADE, Edit.State.PENDING, 1_000, 0));
    assertThat(order.edit().difference()).isEqualTo(1_300);
    assertThat(order.edit().removedUnits()).isZero();
    assertThat(order.state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(EDIT_DEADLINE);
    assertThat(order.due()).isEqualTo(1_300);

    order.receives(OTHER_CARD, 500);
    assertThat(order.due()).isEqualTo(800);
    assertThat(order.pending()).isEmpty();
    assertThat(order.facts().goods().lines()).containsExactly(TestOrder.mugs(3));
  }

  @Test
  void paymentOfTheDifferenceAppliesTheEdit() {
    TestOrder order = withPendingEdit().receives(OTHER_CARD, 1_500);

    assertThat(order.edit()).isEqualTo(new Editing.Result(UPGRADE, Edit.State.APPLIED, 1_000, 0));
    assertThat(order.edit().removedUnits()).isOne();
    assertThat(order.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(order.facts().goods().toShipByOption())
        .isEqualTo(Map.of(MUG.value(), 2L, BOWL.value(), 1L));
    assertThat(order.facts().money().payable()).isEqualTo(4_300);
    assertThat(order.facts().lifecycle().paymentId()).isEqualTo(CARD);
    assertThat(order.onStock()).contains(new Restock(MUG.value(), 1, 0));
    assertThat(order.pending()).containsExactly(new Pending(OTHER_CARD, 200, UNUSABLE_PAYMENT));
  }

  @Test
  void pendingRefundDoesNotPayTheDifference() {
    TestOrder order = placed().paidByCard().refunds(1_500).accepts(edit(UPGRADE));

    assertThat(order.receives(OTHER_CARD, 100).due()).isEqualTo(1_200);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 1_500, REFUND));
    assertThat(order.receives(OTHER_CARD, 1_300).edit().removedAmount()).isEqualTo(1_000);
  }

  @Test
  void returnedOverpaymentThatFailsDoesNotPayTheDifference() {
    TestOrder order =
        placed().receives(CARD, 3_400).refundedInDashboard(400).accepts(edit(UPGRADE));

    order.records(PaymentEvent.refundFailed(CARD, "re_1", Money.of(400)));

    assertThat(order.due()).isEqualTo(1_300);
    assertThat(order.pending()).map(Pending::amount).containsExactly(400L);
  }

  @Test
  void balancePaysTheWholeRestOfTheDifference() {
    TestOrder order = withPendingEdit().receives(OTHER_CARD, 500);
    var tooLittle = new WrongPaymentAmount(ID, Money.of(800), Money.of(799));

    order.rejects(each -> each.payFromBalance(Money.of(799)), tooLittle);
    order.rejects(each -> each.collect(Money.of(799)), tooLittle);

    assertThat(order.withPoints(800).onBalance()).containsExactly(new Debit(800));
    assertThat(order.edit()).isEqualTo(new Editing.Result(UPGRADE, Edit.State.APPLIED, 1_000, 800));
  }

  @Test
  void editFromTheBalanceAppliesAtOnce() {
    TestOrder order =
        placed().withPoints(400).paidByCard().accepts(edit(UPGRADE, NewEdit.empty().fromBalance()));

    assertThat(order.onBalance()).containsExactly(new Debit(1_300));
    assertThat(order.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void orderGetsAPaymentIdOnlyIfACardPaysTheDifference() {
    TestOrder order = placed().accepts(SalesOrder::pay).accepts(edit(removing(1)));
    assertThat(order.facts().lifecycle().paymentId()).isNull();

    order.accepts(edit(UPGRADE)).receives(OTHER_CARD, 1_300);
    assertThat(order.facts().lifecycle().paymentId()).isEqualTo(OTHER_CARD);
  }

  @Test
  void negativeDifferenceIsRefunded() {
    TestOrder order = placed().paidByCard().accepts(edit(removing(2)));
    assertThat(order.edit().difference()).isEqualTo(-2_000);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 2_000, REFUND));

    TestOrder credited = placed().paidByCard().refundingAsCredit().accepts(edit(removing(2)));
    assertThat(credited.onBalance()).singleElement().isInstanceOf(StoreCredit.class);
    assertThat(credited.pending()).isEmpty();
  }

  @Test
  void swapAtTheSamePriceMovesNoMoney() {
    TestOrder order =
        placed()
            .paidByCard()
            .accepts(edit(new EditPlan(1, List.of(added(BOWL, 3_000)), 0, mugs(3))));

    assertThat(order.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(order.pending()).isEmpty();
    assertThat(order.onBalance()).isEmpty();
  }

  @Test
  void invoiceChangesItsAmountDueAtOnce() {
    TestOrder order = placed().invoiced().accepts(edit(UPGRADE));
    assertThat(order.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(order.due()).isEqualTo(4_300);

    assertThat(order.accepts(edit(removing(1))).due()).isEqualTo(3_300);
  }

  @Test
  void earlierRefundsKeepTheirSplit() {
    TestOrder order = placed().withPoints(2_500).paidByCard().refunds(1_200).sendsRefunds();

    order.accepts(edit(adding(added(BOWL, 2_000)))).receives(OTHER_CARD, 2_000);
    assertThat(order.onBalance()).isEmpty();
    assertThat(order.pending()).isEmpty();

    assertThat(order.refunds(2_300).onBalance()).containsExactly(new Credit(300));
    assertThat(order.pending()).containsExactly(new Pending(OTHER_CARD, 2_000, REFUND));
  }

  @Test
  void sharedRefundsAfterAnEditSplitWhatIsLeft() {
    TestOrder order =
        placed()
            .given(facts -> facts.with(new Funding(0, 0, 0, 0, true, RefundSplit.NONE)))
            .withPoints(1_500)
            .paidByCard()
            .accepts(edit(removing(1)))
            .sendsRefunds();

    order.accepts(edit(adding(added(BOWL, 2_000)))).receives(OTHER_CARD, 2_000);

    assertThat(order.refunds(400).onBalance()).containsExactly(new Credit(100));
  }

  @Test
  void overdueEditIsDroppedAndItsMoneyRefunded() {
    TestOrder order = withPendingEdit().receives(OTHER_CARD, 500).runs(SalesOrder::expire);

    assertDropped(order);
    assertThat(order.change()).isEqualTo(ChangeType.EDITED);
    assertThat(order.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(order.pending()).map(Pending::amount).containsExactly(500L);
    assertThat(order.pending()).map(Pending::reason).containsExactly(UNUSABLE_PAYMENT);
  }

  @Test
  void cancellationChargebackAndParcelDropTheEdit() {
    assertDropped(withPendingEdit().cancelled());
    assertDropped(withPendingEdit().chargedBack(1));
    assertDropped(
        withPendingEdit()
            .accepts(order -> order.ship(NewShipment.ofRest().alreadyLeft(), Map.of())));
  }

  @Test
  void onlyAConfirmedOrderWithAllItsMoneyTakesAnEdit() {
    placed().paidByCard().ignores(order -> order.editing().check());
    placed().invoiced().ignores(order -> order.editing().check());

    assertRefused(placed(), Cause.UNPAID);
    assertRefused(withPendingEdit(), Cause.EDIT_PENDING);
    assertRefused(placed().paidByCard().cancelled(), Cause.ENDED);
    assertRefused(placed().paidByCard().ships(MUG, 1), Cause.SHIPPED);
    assertRefused(placed().paidByCard().chargedBack(1), Cause.MONEY_MISSING);
    assertRefused(
        placed().paidByCard().chargedBack(1).accepts(SalesOrder::pay), Cause.MONEY_MISSING);
    assertRefused(placed().paidByCard().refunds(3_000), Cause.ENDED);
    withPendingEdit().rejects(SalesOrder::acceptUnpaid, new NotEditable(ID, Cause.EDIT_PENDING));
  }

  @Test
  void orderWhoseRefundsWereCappedTakesNoEdit() {
    var keptInPart = toStock(MUG, 1).keep(Money.of(300));

    placed()
        .paidByCard()
        .refunds(2_000)
        .takesBack(keptInPart)
        .ignores(order -> order.editing().check());
    assertRefused(placed().paidByCard().refunds(2_001).takesBack(keptInPart), Cause.ENDED);
  }

  @Test
  void editMustLeaveSomethingToShip() {
    TestOrder order = placed().paidByCard();

    assertThat(order.attempt(edit(removing(4)))).isInstanceOf(TooManyReturned.class);
    order.rejects(edit(removing(3)), new NotEditable(ID, Cause.NO_UNITS_LEFT));
    order.refunds(2_000).rejects(edit(removing(1)), new NotEditable(ID, Cause.ENDED));
  }

  @Test
  void editIsRejectedIfItsDifferenceWasNotExpected() {
    placed()
        .paidByCard()
        .rejects(
            edit(UPGRADE, NewEdit.empty().expectDifference(Money.of(1_299))),
            new PaymentAmountChanged(Money.of(1_299), Money.of(1_300)))
        .accepts(edit(UPGRADE, NewEdit.empty().expectDifference(Money.of(1_300))));
  }

  @Test
  void unitsThatCameLastAreRemovedFirst() {
    var ids = new AtomicLong(300);
    NewEdit atOnce = NewEdit.empty().fromBalance();
    Instant later = NOW.plusSeconds(60);
    TestOrder order =
        placed(TestOrder.mugs(3), TestOrder.bowls(1))
            .paidByCard()
            .accepts(edit(adding(added(201, MUG, 900, NOW)), atOnce))
            .accepts(edit(adding(added(202, MUG, 800, NOW)), atOnce))
            .accepts(each -> each.exchange(toStock(BOWL, 1), MUG, NO_PARTS, ids::getAndIncrement))
            .accepts(edit(adding(added(203, MUG, 700, later)), atOnce));
    Goods goods = order.facts().goods();

    assertThat(goods.linesOf(MUG.value()))
        .map(Line::id)
        .containsExactly(203L, 300L, 202L, 201L, MUG_LINE);
    assertThat(removing(3).removedUnits(goods))
        .isEqualTo(Map.of(203L, 1L, 300L, 1L, 202L, 1L, 201L, 0L, MUG_LINE, 0L));
    assertThat(order.accepts(edit(removing(3))).edit().removedAmount()).isEqualTo(3_500);
  }
}
