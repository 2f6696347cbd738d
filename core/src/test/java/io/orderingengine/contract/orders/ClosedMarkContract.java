package io.orderingengine.contract.orders;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ClosedMarkInvariant;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when an order is marked as closed, which lets a store leave it out of its lists. */
@Tag("storage")
abstract class ClosedMarkContract extends AbstractLedgerContract {
  private boolean isMarked() {
    ClosedMarkInvariant.assertHolds(engine, store);
    return ClosedMarkInvariant.marked(store).contains(order);
  }

  private void shipAndWriteOff(long chargeback) {
    received("c", 1_000);
    engine.orders().ship(order).orElseThrow();
    reversed("dp_1", chargeback);
    assertThat(isMarked()).isFalse();
    engine.payments().writeOff(order).orElseThrow();
    assertThat(isMarked()).isTrue();
  }

  @Test
  void refundedOrderIsOpenUntilItsUnitsAreReleased() {
    received("c", 1_000);
    refund(1_000);
    assertThat(isMarked()).isFalse();
    assertThat(engine.reports().refundedUnshippedOrders(PageRequest.oldestFirst(9)).items())
        .containsExactly(current());
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();
    assertThat(isMarked()).isTrue();
  }

  @Test
  void orderThatWasRefundedAtTheProviderIsOpenUntilItIsShipped() {
    received("c", 1_000);
    record(PaymentEvent.refunded("c", "re_1", Money.of(1_000)));
    assertThat(isMarked()).isFalse();
    engine.orders().ship(order).orElseThrow();
    assertThat(isMarked()).isTrue();
  }

  @Test
  void openPaymentKeepsOrderOpen() {
    engine.payments().open(order, "other").orElseThrow();
    received("c", 1_000);
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();
    assertThat(isMarked()).isFalse();
    assertThat(engine.payments().openPayments(order)).containsExactly("other");
  }

  @Test
  void writtenOffOrderStaysClosedWhileNoMoreIsDue() {
    shipAndWriteOff(300);
    reinstated("dp_1", 100);
    assertThat(isMarked()).isTrue();
  }

  @Test
  void smallerAmountDueIsNoWriteOff() {
    received("c", 1_000);
    engine.orders().ship(order).orElseThrow();
    reversed("dp_1", 300);
    reinstated("dp_1", 100);
    assertThat(isMarked()).isFalse();
  }

  @Test
  void nextChargebackReopensWrittenOffOrderEvenIfNoMoreIsDue() {
    shipAndWriteOff(300);
    record(PaymentEvent.reversed("not received yet", "dp_2", Money.of(100)));
    assertThat(amountDue()).isEqualTo(300);
    assertThat(isMarked()).isFalse();
  }

  @Test
  void higherAmountDueReopensWrittenOffOrder() {
    received("c", 1_000);
    engine.orders().ship(order).orElseThrow();
    reversed("dp_1", 300);
    refund(200);
    engine.payments().writeOff(order).orElseThrow();
    record(PaymentEvent.refunded("c", "re_1", Money.of(200)));
    assertThat(amountDue()).isEqualTo(300);
    assertThat(isMarked()).isFalse();
  }

  @Test
  void voidedShipmentReopensWrittenOffOrder() {
    shipAndWriteOff(300);
    engine
        .orders()
        .voidShipment(order, engine.orders().details(order).orElseThrow().shipments().get(0).id())
        .orElseThrow();
    assertThat(isMarked()).isFalse();
  }

  @Test
  void orderPaidFromBalanceIsClosedWhenAllUnitsAreReleased() {
    engine.orders().pay(order).orElseThrow();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();
    assertThat(isMarked()).isTrue();
  }

  @Test
  void writeOffDoesNotHideAnotherOrder() {
    shipAndWriteOff(300);
    order = place(0);
    received("d", 1_000);
    engine.orders().ship(order).orElseThrow();
    record(PaymentEvent.reversed("d", "dp_2", Money.of(300)));
    assertThat(engine.reports().reversedOrders(PageRequest.oldestFirst(9)).items())
        .containsExactly(current());
  }
}
