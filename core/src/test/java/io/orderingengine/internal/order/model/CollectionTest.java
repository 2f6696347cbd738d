package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.Debit;
import io.orderingengine.internal.order.model.Effects.StoreCredit;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.NotCollectable;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

/** Tests the verbs that collect an amount due, and that credit a pending refund. */
class CollectionTest {
  private static TestOrder.Verb collecting(long amount) {
    return order -> order.collect(Money.of(amount));
  }

  private static TestOrder creditedInFull() {
    return placed().paidByCard().shipped().refundingAsCredit().refunds(3_000);
  }

  @Test
  void doubleRefundIsDueButReversesNoPayment() {
    TestOrder order = creditedInFull().refundedInDashboard(700);
    assertThat(order.due()).isEqualTo(700);
    assertThat(order.state()).isEqualTo(OrderState.REFUNDED);
    assertThat(order.chargedBack(100).due()).isEqualTo(800);
    assertThat(order.state()).isEqualTo(OrderState.PAYMENT_REVERSED);
  }

  @Test
  void collectingTakesAtMostWhatIsDue() {
    TestOrder order = creditedInFull();
    order.rejects(each -> each.collect(null), new NotCollectable(ID, Money.ZERO));
    order.refundedInDashboard(700).rejects(collecting(701), new NotCollectable(ID, Money.of(700)));
    assertThat(order.accepts(collecting(200)).onBalance()).containsExactly(new Debit(200));
    assertThat(order.accepts(each -> each.collect(null)).onBalance())
        .containsExactly(new Debit(500));
    assertThat(order.receives(TestOrder.OTHER_CARD, 300).onBalance())
        .containsExactly(new Credit(300));
  }

  @Test
  void collectingPaysThePriceBeforeAChargeback() {
    TestOrder order = placed().withPoints(500).invoiced().receives(CARD, 100).chargedBack(150);
    assertThat(order.accepts(collecting(1_000)).due()).isEqualTo(1_550);
    assertThat(order.accepts(collecting(1_520)).onBalance()).containsExactly(new Debit(1_520));
    assertThat(order.facts().funding().balancePart()).isEqualTo(3_000);
    assertThat(order.due()).isEqualTo(30);
  }

  @Test
  void pendingRefundIsCreditedOnceAndOthersStayPending() {
    TestOrder order = placed().paidByCard().refunds(400).refunds(50);
    long id = order.ledger().refunds().findFirst().orElseThrow().id();
    assertThat(order.accepts(each -> each.settleAsCredit(id)).onBalance())
        .containsExactly(new StoreCredit(id, 400));
    assertThat(order.pending()).map(TestOrder.Pending::amount).containsExactly(50L);
    order.rejects(each -> each.settleAsCredit(id), new RefundNotPending(id));
  }
}
