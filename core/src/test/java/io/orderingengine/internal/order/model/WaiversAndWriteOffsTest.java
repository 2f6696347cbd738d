package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.CUP;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.OTHER_CARD;
import static io.orderingengine.internal.order.model.TestOrder.mugs;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.internal.order.model.TestOrder.placedWithFee;
import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.PAYMENT_REVERSED;
import static io.orderingengine.order.OrderState.SHIPPED;
import static io.orderingengine.order.RepaymentReason.UNUSABLE_PAYMENT;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.order.NotWaivable;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.payment.WriteOffRefused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WaiversAndWriteOffsTest {
  private Rejection waiveRest(SalesOrder order) {
    return order.waive(null);
  }

  /** The example of "Waivers and write-offs" in docs/operations/debts.md. */
  private static TestOrder invoiceWith20Due() {
    return placed(mugs(1)).invoiced().shipped().receives(CARD, 980);
  }

  private static boolean isWrittenOff(TestOrder order) {
    return order.writeOffs().cover(order.facts());
  }

  @Test
  void waiverPaysInvoiceAndLaterMoneyIsRefunded() {
    TestOrder order = invoiceWith20Due().accepts(this::waiveRest);
    assertThat(order.granted()).isEqualTo(new GrantedRefund(20, 0, 20, 0, 0, 0));
    assertThat(order.state()).isEqualTo(SHIPPED);
    assertThat(order.pending()).isEmpty();
    assertThat(order.receives(OTHER_CARD, 20).pending())
        .containsExactly(new Pending(OTHER_CARD, 20, UNUSABLE_PAYMENT));
  }

  @Test
  void partialWaiverKeepsDeadline() {
    TestOrder order = placed().accepts(o -> o.waive(Money.of(400)));
    assertThat(order.due()).isEqualTo(2_600);
    assertThat(order.state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(DEADLINE);
  }

  @Test
  void whollyWaivedOrderIsPaidAndNotRefunded() {
    TestOrder order = placed().invoiced().shipped().accepts(this::waiveRest);
    assertThat(order.state()).isEqualTo(SHIPPED);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PAID);
    assertThat(order.onBalance()).isEmpty();
  }

  @Test
  void waivingFeeOfOrderWithoutUnitsCancelsOrder() {
    TestOrder order = placedWithFee(500, mugs(3)).invoiced().takesBack(toStock(MUG, 3));
    assertThat(order.accepts(this::waiveRest).state()).isEqualTo(OrderState.CANCELLED);
  }

  @Test
  void onlyUnpaidPriceCanBeWaived() {
    invoiceWith20Due().rejects(o -> o.waive(Money.of(21)), new NotWaivable(ID, Money.of(20)));
    var nothing = new NotWaivable(ID, Money.ZERO);
    placed().paidByCard().chargedBack(1_000).rejects(this::waiveRest, nothing);
    placed().cancelled().rejects(this::waiveRest, nothing);
  }

  @Test
  void writeOffChangesNoAmountAndLaterMoneyStays() {
    TestOrder order = invoiceWith20Due();
    OrderFacts before = order.facts();
    assertThat(isWrittenOff(order)).isFalse();
    assertThat(order.accepts(SalesOrder::writeOff).facts()).isEqualTo(before);
    assertThat(order.change()).isEqualTo(ChangeType.WRITTEN_OFF);
    assertThat(order.writeOffs().all()).containsExactly(new WriteOffs.WriteOff(20, 0));
    assertThat(order.ignores(SalesOrder::writeOff).receives(OTHER_CARD, 20).pending()).isEmpty();
  }

  @Test
  void voidingShipmentEndsWriteOff() {
    TestOrder order =
        invoiceWith20Due().accepts(SalesOrder::writeOff).accepts(o -> o.voidShipment(1));
    assertThat(isWrittenOff(order.shipped())).isFalse();
  }

  @Test
  void replacementToShipLeavesWriteOffInEffect() {
    var ids = new AtomicLong(1_000);
    TestOrder order =
        invoiceWith20Due()
            .accepts(SalesOrder::writeOff)
            .accepts(
                o ->
                    o.exchange(
                        toStock(MUG, 1), CUP, new RefundParts(0, List.of()), ids::getAndIncrement));
    assertThat(isWrittenOff(order)).isTrue();
  }

  /** Version 8 voided a shipment without ending the write-off. */
  @Test
  void orderedUnitToShipSuspendsWriteOff() {
    WriteOffs writeOffs = invoiceWith20Due().accepts(SalesOrder::writeOff).writeOffs();
    TestOrder unshipped = placed().invoiced().receives(CARD, 2_980);
    assertThat(writeOffs.cover(unshipped.facts())).isFalse();
    assertThat(writeOffs.cover(unshipped.cancelled().facts())).isTrue();
  }

  @Test
  void invoiceStaysWrittenOffUntilMoreIsDue() {
    TestOrder order = invoiceWith20Due().accepts(SalesOrder::writeOff);
    assertThat(isWrittenOff(order.chargedBack(100))).isFalse();
    assertThat(isWrittenOff(order.reinstated(100))).isTrue();
  }

  @Test
  void chargebackStaysWrittenOffUntilLaterReversal() {
    TestOrder order =
        placed().paidByCard().shipped().chargedBack(1_000).accepts(SalesOrder::writeOff);
    assertThat(order.state()).isEqualTo(PAYMENT_REVERSED);
    assertThat(isWrittenOff(order)).isTrue();
    assertThat(isWrittenOff(order.reinstated(1_000).chargedBack(500))).isFalse();
    assertThat(order.accepts(SalesOrder::writeOff).writeOffs().all())
        .containsExactly(new WriteOffs.WriteOff(500, 2));
  }

  @Test
  void writeOffOfPaidOrderEndsWhenAmountDueRises() {
    TestOrder order =
        placed()
            .paidByCard()
            .shipped()
            .refundingAsCredit()
            .refunds(3_000)
            .refundedInDashboard(600)
            .accepts(SalesOrder::writeOff)
            .accepts(o -> o.collect(Money.of(500)));
    assertThat(isWrittenOff(order)).isTrue();
    assertThat(order.refundedInDashboard(200).due()).isEqualTo(300);
    assertThat(isWrittenOff(order)).isFalse();
  }

  @Test
  void writeOffNeedsAnAmountDue() {
    var rejection = new WriteOffRefused(ID, 0);
    placed().rejects(SalesOrder::writeOff, new WriteOffRefused(ID, 3));
    placed().paidByCard().rejects(SalesOrder::writeOff, rejection);
    placed()
        .paidByCard()
        .shipped()
        .refundedInDashboard(300)
        .rejects(SalesOrder::writeOff, rejection);
    placedWithFee(500, mugs(3)).invoiced().takesBack(toStock(MUG, 3)).accepts(SalesOrder::writeOff);
  }

  @Test
  void writeOffNeedsNothingLeftToShip() {
    placed().invoiced().ships(MUG, 1).rejects(SalesOrder::writeOff, new WriteOffRefused(ID, 2));
    placed()
        .paidByCard()
        .chargedBack(1_000)
        .rejects(SalesOrder::writeOff, new WriteOffRefused(ID, 3));
  }
}
