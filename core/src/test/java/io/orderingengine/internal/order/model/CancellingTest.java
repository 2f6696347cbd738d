package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.Disposal.DISCARD;
import static io.orderingengine.internal.order.model.Disposal.RESTOCK;
import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.MUG_LINE;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.bowls;
import static io.orderingengine.internal.order.model.TestOrder.mugs;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.internal.order.model.TestOrder.placedWithFee;
import static io.orderingengine.order.OrderState.EXPIRED;
import static io.orderingengine.order.OrderStatus.PAID;
import static io.orderingengine.order.RepaymentReason.CANCELLATION;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.Discard;
import io.orderingengine.internal.order.model.Effects.Restock;
import io.orderingengine.internal.order.model.Effects.ReverseSale;
import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.internal.order.model.TestOrder.Verb;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.SeveralShipments;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CancellingTest {
  private Rejection cancel(SalesOrder order) {
    return order.cancel(RESTOCK);
  }

  private Rejection returnUnpaid(SalesOrder order) {
    return order.returnUnpaid(RESTOCK, PaidBy.CUSTOMER);
  }

  private Rejection returnAll(SalesOrder order) {
    return order.returnAllUnpaid(RESTOCK, PaidBy.CUSTOMER);
  }

  @Test
  void cancellingUnpaidOrderReleasesUnitsCouponAndPoints() {
    TestOrder order = placed().withCoupon().withPoints(500).cancelled();
    assertThat(order.change()).isEqualTo(ChangeType.CANCELLED);
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.CANCELLED);
    assertThat(order.due()).isZero();
    assertThat(order.facts().unitsToShip()).isZero();
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 3, 0), new ReverseSale(MUG_LINE, 3));
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE);
    assertThat(order.onBalance()).containsExactly(new Credit(500));
  }

  @Test
  void cancellingPaidOrderRefundsPaymentAndRestoresCoupon() {
    TestOrder order = placed().withCoupon().paidByCard().cancelled();
    assertThat(order.pending()).containsExactly(new Pending(CARD, 2_400, CANCELLATION));
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RESTORE);
    assertThat(order.onBalance()).isEmpty();
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.REFUNDED);
  }

  @Test
  void cancellationReturnsOnlyWhatIsNotRefundedYet() {
    TestOrder order = placed().accepts(SalesOrder::pay).takesBack(toStock(MUG, 1)).cancelled();
    assertThat(order.onBalance()).containsExactly(new Credit(2_000));
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 2, 0), new ReverseSale(MUG_LINE, 2));
    assertThat(order.onCoupon()).isEmpty();
  }

  @Test
  void cancellingWithoutRestockingDiscardsReservedUnits() {
    assertThat(placed().accepts(o -> o.cancel(DISCARD)).onStock())
        .containsExactly(new Discard(MUG.value(), 3, 3), new ReverseSale(MUG_LINE, 3));
  }

  @Test
  void orderIsCancelledOnlyOnce() {
    var rejection = new NotCancellable(ID, OrderStatus.CANCELLED);
    placed()
        .cancelled()
        .rejects(this::cancel, rejection)
        .rejects(this::returnUnpaid, rejection)
        .rejects(this::returnAll, rejection);
    placed()
        .accepts(SalesOrder::pay)
        .takesBack(toStock(MUG, 3))
        .cancelled()
        .rejects(this::cancel, rejection);
  }

  @Test
  void firstShipmentPreventsCancellationUntilItIsVoided() {
    Instant later = NOW.plusSeconds(60);
    placed()
        .paidByCard()
        .ships(MUG, 1)
        .at(later)
        .shipped()
        .rejects(this::cancel, new AlreadyShipped(ID, NOW))
        .accepts(o -> o.voidShipment(1))
        .rejects(this::cancel, new AlreadyShipped(ID, later))
        .accepts(o -> o.voidShipment(2))
        .accepts(this::cancel);
  }

  @Test
  void overdueOrderExpiresAndReleasesItsReservations() {
    TestOrder order = placed().withCoupon().withPoints(500).at(DEADLINE).runs(SalesOrder::expire);
    assertThat(order.change()).isEqualTo(ChangeType.EXPIRED);
    assertThat(order.state()).isEqualTo(EXPIRED);
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 3, 0), new ReverseSale(MUG_LINE, 3));
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE);
    assertThat(order.onBalance()).containsExactly(new Credit(500));
  }

  @Test
  void paidOrderIsNeverOverdue() {
    assertThat(placed().paidByCard().at(DEADLINE).begin().isOverdue()).isFalse();
  }

  @Test
  void refusedParcelCancelsInvoiceWithItsFee() {
    TestOrder order =
        placedWithFee(500, mugs(3))
            .withCoupon()
            .invoiced()
            .shipped()
            .receives(CARD, 700)
            .accepts(this::returnUnpaid);
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    assertThat(order.due()).isZero();
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 3, 3), new ReverseSale(MUG_LINE, 3));
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 700, CANCELLATION));
  }

  @Test
  void withoutRestockingOnlyShippedUnitsAreLost() {
    TestOrder order =
        placed().invoiced().ships(MUG, 1).accepts(o -> o.returnUnpaid(DISCARD, PaidBy.CUSTOMER));
    assertThat(order.onStock())
        .containsExactlyInAnyOrder(
            new Restock(MUG.value(), 2, 0),
            new Discard(MUG.value(), 1, 0),
            new ReverseSale(MUG_LINE, 3));
  }

  @Test
  void invoiceThatCustomerHasPaidIsNotReturnedUnpaid() {
    var rejection = new NotCancellable(ID, PAID);
    placed()
        .invoiced()
        .shipped()
        .paidByCard()
        .rejects(this::returnUnpaid, rejection)
        .rejects(this::returnAll, rejection)
        .takesBack(toStock(MUG, 3))
        .rejects(this::returnUnpaid, rejection);
  }

  @Test
  void severalParcelsMustBeTakenBackFirst() {
    TestOrder order =
        placed()
            .invoiced()
            .ships(MUG, 1)
            .ships(MUG, 1)
            .rejects(this::returnUnpaid, new SeveralShipments(ID, 2))
            .takesBack(toStock(MUG, 2).fromCustomer())
            .accepts(this::returnUnpaid);
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 1, 0), new ReverseSale(MUG_LINE, 1));
  }

  @Test
  void voidedParcelDoesNotCountAsSeveral() {
    placed(mugs(3), bowls(1))
        .invoiced()
        .ships(MUG, 1)
        .accepts(o -> o.voidShipment(1))
        .shipped()
        .accepts(this::returnUnpaid);
  }

  @Test
  void returnAllUnpaidTakesBackEveryParcel() {
    TestOrder order = placed().invoiced().ships(MUG, 1).ships(MUG, 1).accepts(this::returnAll);
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 3, 2), new ReverseSale(MUG_LINE, 3));
  }

  @Test
  void callAfterRefundThatCancelledInvoiceChangesNothing() {
    placed()
        .invoiced()
        .shipped()
        .takesBack(toStock(MUG, 3))
        .ignores(this::returnUnpaid)
        .ignores(this::returnAll)
        .ignores(this::cancel);
  }

  @Test
  void invoiceThatReturnsMadePaidIsCancelledOnceCustomerHasNoUnits() {
    Verb returnUnpaid = o -> o.returnUnpaid(RESTOCK, PaidBy.RETURNS);
    TestOrder order =
        placedWithFee(500, mugs(3))
            .withCoupon()
            .withPoints(1_300)
            .invoiced()
            .shipped()
            .takesBack(toStock(MUG, 2))
            .rejects(returnUnpaid, new NotCancellable(ID, PAID))
            .takesBack(toStock(MUG, 1))
            .accepts(returnUnpaid);
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    assertThat(order.onBalance()).containsExactly(new Credit(500));
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE);
  }

  @Test
  void paidOrderWithoutParcelIsNotReturnedUnpaid() {
    placed()
        .withPoints(2_000)
        .invoiced()
        .takesBack(toStock(MUG, 1))
        .rejects(o -> o.returnAllUnpaid(RESTOCK, PaidBy.RETURNS), new NotCancellable(ID, PAID));
  }

  @Test
  void replacingReleasesUnitsCouponAndPointsEvenAfterTheDeadline() {
    TestOrder order =
        placed().withCoupon().withPoints(500).at(TestOrder.DEADLINE).accepts(SalesOrder::replace);

    assertThat(order.change()).isEqualTo(ChangeType.REPLACED);
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    assertThat(order.onStock())
        .containsExactly(new Restock(MUG.value(), 3, 0), new ReverseSale(MUG_LINE, 3));
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE);
    assertThat(order.onBalance()).containsExactly(new Credit(500));
  }

  @Test
  void orderWithMoneyAnInvoiceOrAShipmentIsNeverReplaced() {
    for (TestOrder order :
        List.of(
            placed().receives(CARD, 1),
            placed().receives(CARD, 1).refundedInDashboard(1),
            placed().paidByCard(),
            placed().accepts(SalesOrder::pay),
            placed().invoiced(),
            placed().accepts(SalesOrder::pay).ships(MUG, 1),
            placed().cancelled())) {
      var rejection = new NotReplaceable(ID, order.state());
      order.rejects(SalesOrder::replace, rejection);
    }
  }

  @Test
  void customerCancelsOnlyAnOrderWithUnits() {
    Verb byCustomer = order -> order.cancelAsCustomer(RESTOCK);
    assertThat(placed(mugs(2)).paidByCard().takesBack(toStock(MUG, 1)).accepts(byCustomer).state())
        .isEqualTo(OrderState.CANCELLED);
    placed(mugs(2))
        .paidByCard()
        .takesBack(toStock(MUG, 2))
        .rejects(byCustomer, new NotCancellable(ID, OrderStatus.PAID));
    placed(mugs(2))
        .paidByCard()
        .shipped()
        .takesBack(toStock(MUG, 2))
        .rejects(byCustomer, new AlreadyShipped(ID, NOW));
  }
}
