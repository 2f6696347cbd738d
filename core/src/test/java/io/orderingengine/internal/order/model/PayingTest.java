package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderStatus.PAID;
import static io.orderingengine.order.OrderStatus.PLACED;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.Debit;
import io.orderingengine.order.AlreadyAccepted;
import io.orderingengine.order.NotAwaitingPayment;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PayingTest {
  @Test
  void placedOrderAwaitsItsWholePrice() {
    TestOrder order = placed();
    assertThat(order.state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(order.due()).isEqualTo(3_000);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PENDING);
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(DEADLINE);
  }

  @Test
  void payDebitsWholePrice() {
    TestOrder order = placed().accepts(SalesOrder::pay);
    assertThat(order.onBalance()).containsExactly(new Debit(3_000));
    assertThat(order.facts().lifecycle())
        .isEqualTo(
            new Lifecycle(
                PAID, false, DEADLINE, null, NOW, null, Holds.NONE, null, EditStatus.NONE));
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PAID);
    assertThat(order.due()).isZero();
  }

  @Test
  void payKeepsAPartialProviderPayment() {
    TestOrder order = placed().receives(CARD, 1_000).accepts(SalesOrder::pay);
    assertThat(order.onBalance()).containsExactly(new Debit(2_000));
    assertThat(order.pending()).isEmpty();
  }

  @Test
  void balancePartReplacesEarlierPart() {
    TestOrder order = placed();
    assertThat(order.withPoints(500).onBalance()).containsExactly(new Debit(500));
    assertThat(order.withPoints(800).onBalance()).containsExactly(new Debit(300));
    assertThat(order.due()).isEqualTo(2_200);
    order.ignores(o -> o.payFromBalance(Money.of(800)));
    assertThat(order.withPoints(0).onBalance()).containsExactly(new Credit(800));
    assertThat(order.due()).isEqualTo(3_000);
  }

  @Test
  void balancePaysOnlyWhatProviderPaymentsLeave() {
    TestOrder order = placed().receives(CARD, 1_000).withPoints(9_000);
    assertThat(order.onBalance()).containsExactly(new Debit(2_000));
    assertThat(order.facts().status()).isEqualTo(PAID);
    assertThat(order.facts().lifecycle().paymentId()).isEqualTo(CARD);
    assertThat(order.pending()).isEmpty();
  }

  @Test
  void repeatingBalancePartThatPaidOrderChangesNothing() {
    placed()
        .withPoints(3_000)
        .ignores(o -> o.payFromBalance(Money.of(3_000)))
        .rejects(o -> o.payFromBalance(Money.of(2_999)), new NotPayable(ID, PAID));
  }

  @Test
  void paidOrderIsNotPayable() {
    placed().paidByCard().rejects(SalesOrder::pay, new NotPayable(ID, PAID));
  }

  @Test
  void cancelledOrderIsNotPayable() {
    var rejection = new NotPayable(ID, OrderStatus.CANCELLED);
    placed()
        .cancelled()
        .rejects(SalesOrder::pay, rejection)
        .rejects(o -> o.payFromBalance(Money.of(500)), rejection)
        .rejects(SalesOrder::acceptUnpaid, rejection);
  }

  @Test
  void balanceCanPayOnlyBeforeDeadline() {
    placed()
        .at(DEADLINE)
        .rejects(SalesOrder::pay, new NotPayable(ID, PLACED))
        .rejects(o -> o.payFromBalance(Money.of(500)), new NotPayable(ID, PLACED))
        .at(DEADLINE.minusMillis(1))
        .accepts(SalesOrder::pay);
  }

  @Test
  void providerCanPayOverdueOrder() {
    assertThat(placed().at(DEADLINE).paidByCard().state()).isEqualTo(AWAITING_SHIPMENT);
  }

  @Test
  void laterDeadlineMakesOverdueOrderPayable() {
    Instant later = DEADLINE.plusSeconds(60);
    TestOrder order = placed().at(DEADLINE).accepts(o -> o.changeDeadline(later));
    assertThat(order.change()).isEqualTo(ChangeType.DEADLINE_CHANGED);
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(later);
    order.ignores(o -> o.changeDeadline(later)).accepts(SalesOrder::pay);
  }

  @Test
  void pastDeadlineMakesOrderOverdue() {
    TestOrder order = placed().accepts(o -> o.changeDeadline(NOW.minusSeconds(1)));
    assertThat(order.begin().isOverdue()).isTrue();
    assertThat(order.state()).isEqualTo(AWAITING_PAYMENT);
  }

  @Test
  void deadlineChangesOnlyWhileOrderAwaitsPayment() {
    var rejection = new NotAwaitingPayment(ID, AWAITING_SHIPMENT);
    placed().paidByCard().rejects(o -> o.changeDeadline(NOW), rejection);
    placed().invoiced().rejects(o -> o.changeDeadline(NOW), rejection);
  }

  @Test
  void acceptedOrderAwaitsShipmentAndHasNoDeadline() {
    TestOrder order = placed().invoiced();
    assertThat(order.change()).isEqualTo(ChangeType.ACCEPTED);
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(order.due()).isEqualTo(3_000);
    assertThat(order.facts().lifecycle().acceptedAt()).isEqualTo(NOW);
    assertThat(order.at(DEADLINE).begin().isOverdue()).isFalse();
  }

  @Test
  void acceptingPaidOrAcceptedOrderChangesNothing() {
    placed().invoiced().at(DEADLINE).ignores(SalesOrder::acceptUnpaid);
    placed().paidByCard().ignores(SalesOrder::acceptUnpaid);
  }

  @Test
  void balancePartOfAcceptedOrderCannotBeReduced() {
    TestOrder order =
        placed()
            .withPoints(500)
            .invoiced()
            .rejects(o -> o.payFromBalance(Money.of(499)), new AlreadyAccepted(ID, Money.of(500)))
            .ignores(o -> o.payFromBalance(Money.of(500)));
    assertThat(order.withPoints(600).onBalance()).containsExactly(new Debit(100));
  }

  @Test
  void payAfterChargebackDebitsOnlyAmountDue() {
    TestOrder order = placed().paidByCard().chargedBack(1_000).accepts(SalesOrder::pay);
    assertThat(order.onBalance()).containsExactly(new Debit(1_000));
    assertThat(order.due()).isZero();
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
  }

  @Test
  void balancePartAfterChargebackMustCoverAmountDue() {
    TestOrder order =
        placed()
            .paidByCard()
            .chargedBack(1_000)
            .rejects(
                o -> o.payFromBalance(Money.of(999)),
                new WrongPaymentAmount(ID, Money.of(1_000), Money.of(999)));
    assertThat(order.withPoints(5_000).onBalance()).containsExactly(new Debit(1_000));
  }

  @Test
  void secondChargebackIsDueAfterBalanceCoveredFirst() {
    TestOrder order = placed().paidByCard().chargedBack(1_000).accepts(SalesOrder::pay);
    assertThat(order.chargedBack(500).due()).isEqualTo(500);
    assertThat(order.accepts(SalesOrder::pay).onBalance()).containsExactly(new Debit(500));
  }
}
