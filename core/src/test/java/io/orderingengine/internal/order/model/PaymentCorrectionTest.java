package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.TestOrder.Verb;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.NotCorrectable;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests corrections of the transfers of an order that costs 3,000. */
class PaymentCorrectionTest {
  private static final String TRANSFER = "manual-1";

  private static Verb correctTo(long total) {
    return order -> order.correctPayment(TRANSFER, total, NOW);
  }

  private static TestOrder paid() {
    return placed().receives(TRANSFER, 3_000);
  }

  private static void assertOwes(TestOrder order, OrderState state, long due) {
    assertThat(List.of(order.state(), order.due())).containsExactly(state, due);
  }

  @Test
  void onlyAManualPaymentIsLowered() {
    placed().rejects(correctTo(0), new NotCorrectable(ID, TRANSFER));
    placed()
        .paidByCard()
        .rejects(order -> order.correctPayment(CARD, 0, NOW), new NotCorrectable(ID, CARD));
    paid().rejects(correctTo(3_001), new NotCorrectable(ID, TRANSFER)).ignores(correctTo(3_000));
  }

  @Test
  void coveredOrderStaysPaid() {
    TestOrder order = placed().receives(TRANSFER, 9_000).accepts(correctTo(4_000));

    assertOwes(order.accepts(correctTo(3_000)), OrderState.AWAITING_SHIPMENT, 0);
    assertThat(order.pending()).isEmpty();
    assertThat(order.change()).isEqualTo(ChangeType.PAYMENT_CORRECTED);
  }

  @Test
  void paymentTermStartsAgainButNeverEndsEarlier() {
    Instant late = NOW.plus(Duration.ofDays(14));
    TestOrder order = paid(late).at(NOW.plusSeconds(90)).accepts(correctTo(2_999));

    assertOwes(order, OrderState.AWAITING_PAYMENT, 1);
    assertThat(order.facts().lifecycle())
        .isEqualTo(
            new Lifecycle(
                OrderStatus.PLACED,
                false,
                late.plusSeconds(90),
                null,
                null,
                null,
                Holds.NONE,
                null,
                EditStatus.NONE));
    assertThat(
            paid(late).at(NOW.minusSeconds(9)).accepts(correctTo(0)).facts().lifecycle().deadline())
        .isEqualTo(late);
  }

  private static TestOrder paid(Instant deadline) {
    return placed().accepts(order -> order.changeDeadline(deadline)).receives(TRANSFER, 3_000);
  }

  @Test
  void shortPaymentTermBecomesAWeek() {
    assertThat(paid().accepts(correctTo(0)).facts().lifecycle().deadline())
        .isEqualTo(NOW.plus(Duration.ofDays(7)));
  }

  @Test
  void shippedInvoiceIsUnpaidAgain() {
    TestOrder order = placed().invoiced().shipped().receives(TRANSFER, 3_000);

    assertOwes(
        order.at(NOW.plusSeconds(9)).accepts(correctTo(0)), OrderState.SHIPPED_UNPAID, 3_000);
    assertThat(order.facts().lifecycle().deadline()).isEqualTo(DEADLINE);
  }

  @Test
  void orderThatHasMovedOnOwesTheMissingAmount() {
    assertOwes(paid().ships(MUG, 1).accepts(correctTo(0)), OrderState.PAYMENT_REVERSED, 3_000);
    assertOwes(paid().refunds(100).accepts(correctTo(0)), OrderState.PAYMENT_REVERSED, 2_900);
    assertOwes(
        paid().takesBack(ReturnedItem.toStock(MUG, 1).keep(Money.of(1_000))).accepts(correctTo(0)),
        OrderState.PAYMENT_REVERSED,
        3_000);
    assertOwes(paid().cancelled().accepts(correctTo(0)), OrderState.CANCELLED, 0);
  }

  @Test
  void collectedOrderIsNotReopened() {
    TestOrder order = placed().receives(CARD, 1_000).receives(TRANSFER, 2_000).chargedBack(1_000);
    order.accepts(o -> o.collect(null));

    assertOwes(order.accepts(correctTo(0)), OrderState.PAYMENT_REVERSED, 2_000);
  }

  @Test
  void chargebackOfTheRealPaymentStaysAChargeback() {
    TestOrder order = placed().paidByCard().chargedBack(3_000).receives(TRANSFER, 3_000);

    assertOwes(order.accepts(correctTo(0)), OrderState.PAYMENT_REVERSED, 3_000);
  }

  @Test
  void dashboardRefundIsNoDebtAfterACorrectionThatLeftNothingMissing() {
    TestOrder order = paid().accepts(correctTo(0)).paidByCard();

    assertOwes(order.refundedInDashboard(500), OrderState.AWAITING_SHIPMENT, 0);
    assertOwes(order.chargedBack(200), OrderState.PAYMENT_REVERSED, 200);
  }

  @Test
  void overpaymentThatWasReturnedButNeverCameIsOwed() {
    TestOrder order = placed().receives(TRANSFER, 4_000).shipped();
    order.records(PaymentEvent.refunded(TRANSFER, "back", Money.of(1_000)));

    assertOwes(order.accepts(correctTo(3_200)), OrderState.PAYMENT_REVERSED, 800);
  }

  @Test
  void orderWhoseRealPaymentWentBackAsADuplicateIsReopened() {
    TestOrder order = paid().receives(CARD, 3_000).refundedInDashboard(3_000);

    assertOwes(order.accepts(correctTo(0)), OrderState.AWAITING_PAYMENT, 3_000);
  }

  @Test
  void correctionOfAnEarlierPartReopensToo() {
    TestOrder order = placed().receives(TRANSFER, 1_000).paidByCard();

    assertOwes(order.accepts(correctTo(0)), OrderState.AWAITING_PAYMENT, 1_000);
  }
}
