package io.orderingengine.contract.shipping;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.NotShippable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.SeveralShipments;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.WriteOffRefused;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a shop can record what has happened to a parcel or an invoice, and loses no money. */
abstract class LateFactsContract extends AbstractInvoiceContract {

  private static final OpenWork NO_WORK = new OpenWork(0, 0, 0, 0, 0, 0, 0);

  @Test
  void paymentThatPaysTheOrderIsClosedAlthoughItsChargebackArrivedFirst() {
    engine.payments().open(order, "c").orElseThrow();
    reversed("dispute", 300);

    assertThat(received("c", 1_000).state()).isEqualTo(OrderState.PAYMENT_REVERSED);
    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @Test
  void surplusPaymentIsClosedAlthoughALargerChargebackArrivedFirst() {
    engine.payments().open(order, "c").orElseThrow();
    reversed("dispute", 1_050);
    engine.orders().pay(order).orElseThrow();

    assertThat(received("c", 1_000).toPay()).isEqualTo(Money.of(50));
    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"400, 0", "399, 1"})
  void repaymentWhoseChargebackArrivedFirstIsClosedIfItWasComplete(long repaid, int open) {
    received("first", 1_000);
    record(PaymentEvent.reversed("first", "first dispute", Money.of(400)));
    engine.payments().open(order, "c").orElseThrow();
    reversed("second dispute", 300);

    assertThat(received("c", repaid).toPay()).isEqualTo(Money.of(700 - repaid));
    assertThat(engine.payments().openPayments(order)).hasSize(open);
  }

  @Test
  void parcelThatLeftBeforeChargebackIsRecorded() {
    order = place(400);
    received("c", 600);
    reversed("dp", 600);
    var refused = new NotShippable(order, OrderStatus.PAID);
    assertRejected(() -> engine.orders().ship(order), refused);
    assertRejected(() -> engine.orders().ship(order, NewShipment.ofRest(), "k"), refused);

    NewShipment parcel = NewShipment.of(mug, 1).alreadyLeft().item(mug, 1).reference("1Z");
    engine.orders().ship(order, parcel, "k").orElseThrow();
    assertThat(engine.orders().ship(order, NewShipment.of(mug, 2).reference("1Z"), "k"))
        .as("a retry that starts without the option")
        .matches(outcome -> outcome.wasReplayed());
    engine.payments().writeOff(order).orElseThrow();
    assertThat(engine.reports().openWork()).isEqualTo(NO_WORK);

    assertThat(reinstated("dp", 600).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(pending()).isEmpty();
    assertThat(balance(ada)).isEqualTo(4_600);
    assertThat(totals().revenue().total()).isEqualTo(Money.of(1_000));
  }

  @Test
  void parcelOfUnpaidOrderIsRecordedAfterAcceptingIt() {
    NewShipment parcel = NewShipment.ofRest().alreadyLeft();
    assertRejected(
        () -> engine.orders().ship(order, parcel, "k"),
        new NotShippable(order, OrderStatus.PLACED));
    clock.advance(Duration.ofDays(1));
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order, parcel, "k").orElseThrow();
    assertThat(invoices()).containsExactly(order);
  }

  @Test
  void unpaidInvoiceIsWrittenOffAndNeverCountedAsPaid() {
    accept(cart(ada, mug, 2).addFee(Money.of(300)));
    shipOne("first");
    assertRejected(() -> engine.payments().writeOff(order), new WriteOffRefused(order, 1));
    shipOne("second");
    received("c", 200);
    assertThat(invoices()).containsExactly(order);

    Order writtenOff = engine.payments().writeOff(order).orElseThrow();
    assertThat(writtenOff.state()).isEqualTo(OrderState.SHIPPED_UNPAID);
    assertThat(invoices()).isEmpty();
    assertThat(totals().revenue().total()).isEqualTo(Money.of(200));
    assertThat(events()).doesNotContain(EventType.ORDER_PAID);
    List<Row> rows = rows();
    engine.payments().writeOff(order).orElseThrow();
    assertThat(rows()).as("rows after a repeated call").isEqualTo(rows);

    received("c", 700);
    assertThat(invoices()).isEmpty();
    assertThat(received("c", 1_300).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(totals().sales().provider()).isEqualTo(Money.of(1_300));
    assertThat(history()).containsSubsequence(OrderHistoryType.WRITTEN_OFF, OrderHistoryType.PAID);
    reversed("dp", 100);
    assertThat(engine.reports().openWork().reversedOrders()).isOne();
  }

  @Test
  void invoiceIsListedAgainIfMoreBecomesDue() {
    accept(cart(ada, mug, 2));
    engine.orders().ship(order).orElseThrow();
    received("c", 400);
    engine.payments().writeOff(order).orElseThrow();
    reversed("returned debit", 400);
    assertThat(invoices()).containsExactly(order);
    engine.payments().writeOff(order).orElseThrow();
    assertThat(invoices()).isEmpty();
  }

  @Test
  void pagesOfInvoicesSkipThoseWrittenOff() {
    List<OrderId> pursued = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      clock.advance(Duration.ofSeconds(1));
      accept(cart(ada, mug, 1));
      engine.orders().ship(order).orElseThrow();
      if (i % 3 == 2) {
        pursued.add(order);
      } else {
        engine.payments().writeOff(order).orElseThrow();
      }
    }
    assertThat(ids(TestReads.openInvoices(engine, PageRequest.oldestFirst(2)))).isEqualTo(pursued);
  }

  @Test
  void refusedParcelsAreReturnedOnceNoUnitIsWithTheCustomer() {
    IssuedCouponId coupon = issued(ada, 100);
    long stock = stock(mug);
    accept(cart(ada, mug, 2).coupon(coupon).addFee(Money.of(300)).fromBalance(Money.of(50)));
    shipOne("first");
    shipOne("second");
    takeBackOne();
    assertRejected(() -> engine.orders().returnUnpaid(order), new SeveralShipments(order, 2));
    takeBackOne();
    engine.orders().returnUnpaid(order).orElseThrow();
    assertCancelledWithNothingCounted(stock, coupon);
    assertRejected(
        () -> engine.orders().returnUnpaid(order),
        new NotCancellable(order, OrderStatus.CANCELLED));
  }

  @Test
  void refundThatLeavesNeitherUnitsNorMoneyCancelsUnpaidOrder() {
    for (long fee : new long[] {0, 300}) {
      for (long points : new long[] {0, 50}) {
        IssuedCouponId coupon = issued(ada, 100);
        long stock = stock(mug);
        Checkout cart = cart(ada, mug, 2).coupon(coupon).fromBalance(Money.of(points));
        accept(cart.addFee(Money.of(fee)));
        shipOne("first of " + order);
        shipOne("second of " + order);
        takeBackOne();
        Refund second = takeBackOne();
        Refund last = fee == 0 ? second : refund(fee);
        assertThat(last.toBalance()).isEqualTo(Money.of(points));
        assertCancelledWithNothingCounted(stock, coupon);

        List<Row> rows = rows();
        engine.orders().returnUnpaid(order).orElseThrow();
        engine.orders().returnCoupon(order).orElseThrow();
        cancel();
        assertThat(rows()).as("rows after ending the order again").isEqualTo(rows);
      }
    }
  }

  @Test
  void refusedOrderThatPointsCoverIsRefundedLikePaidOrder() {
    IssuedCouponId coupon = issued(ada, 100);
    accept(cart(ada, mug, 3).coupon(coupon).addFee(Money.of(300)).fromBalance(Money.of(900)));
    shipOne("first");
    shipOne("second");
    var back = List.of(ReturnedItem.toStock(mug, 2).fromCustomer());
    engine.orders().grantRefund(order, NewRefund.empty().items(back), newKey()).orElseThrow();
    assertThat(current().status()).isEqualTo(OrderStatus.PAID);
    takeBackOne();
    refund(300);
    engine.orders().returnCoupon(order).orElseThrow();
    assertThat(inState(OrderState.REFUNDED)).containsExactly(order);
    assertThat(balance(ada)).isEqualTo(5_000);
    assertThat(isUsable(coupon)).isTrue();
    assertThat(totals().revenue().total()).isEqualTo(Money.ZERO);
  }

  @Test
  void cancellationByRefundKeepsItsTimeAfterLateMoney() {
    accept(cart(ada, mug, 1));
    shipOne("only");
    clock.advance(Duration.ofHours(1));
    takeBackOne();
    clock.advance(Duration.ofHours(1));
    received("c", 500);
    assertThat(pendingRefunds()).containsExactly("c 500");
    assertThat(engine.orders().history(order))
        .filteredOn(entry -> entry.type() == OrderHistoryType.CANCELLED)
        .extracting(OrderHistoryEntry::time)
        .containsExactly(START.plus(Duration.ofHours(1)));
  }

  @Test
  void couponWithoutDiscountIsNeverRemovedOrReplaced() {
    var freeDelivery = engine.coupons().create(NewCoupon.withoutDiscount(1)).orElseThrow().id();
    IssuedCouponId coupon = engine.coupons().issue(freeDelivery, ada).orElseThrow().id();
    IssuedCouponId other = issued(ada, 100);
    order = engine.orders().place(cart(ada, mug, 1).coupon(coupon)).orElseThrow().id();
    var refused = new CouponNotChangeable(order, CouponNotChangeable.Cause.UNKNOWN_DISCOUNTS);
    assertRejected(() -> engine.orders().removeCoupon(order), refused);
    assertRejected(() -> engine.orders().applyCoupon(order, other), refused);
    cancel();
    assertThat(isUsable(coupon)).isTrue();
  }

  @Test
  void waivedOrderShipsLikeFreeOrder() {
    accept(cart(ada, mug, 2).coupon(issued(ada, 970)));
    assertThat(refund(30).deducted()).isEqualTo(Money.of(30));
    assertThat(current().payment().status()).isEqualTo(PaymentStatus.PAID);
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).containsExactly(order);
    assertThat(engine.reports().openWork()).isEqualTo(NO_WORK);

    engine.orders().ship(order).orElseThrow();
    assertThat(takeBackOne().amount()).isEqualTo(Money.ZERO);
    assertThat(inState(OrderState.SHIPPED)).containsExactly(order);
    takeBackOne();
    assertThat(inState(OrderState.REFUNDED)).containsExactly(order);
    assertThat(totals().revenue().total()).isEqualTo(Money.ZERO);
  }

  @Test
  void invoiceThatIsRefundedAfterShippingStaysRefunded() {
    accept(cart(ada, mug, 2));
    engine.orders().ship(order).orElseThrow();
    refund(1_000);
    assertThat(inState(OrderState.REFUNDED)).containsExactly(order);
  }

  @Test
  void orderThatAnEarlierVersionStoredAsRefundedDoesNotJoinThePackingList() {
    accept(cart(ada, mug, 2));
    refund(1_000);
    PaymentRow row = store.queries().order(order.value()).payment();
    PaymentRow old = row.with(PaymentStatus.REFUNDED, row.paidAt(), row.modifiedAt());
    store.commit(Changes.builder().update(Table.PAYMENTS, row, old).build());
    assertThat(inState(OrderState.REFUNDED)).containsExactly(order);
    assertThat(ids(engine.reports().refundedUnshippedOrders(PAGE))).containsExactly(order);
  }

  private void assertCancelledWithNothingCounted(long stock, IssuedCouponId coupon) {
    assertThat(current().state()).isEqualTo(OrderState.CANCELLED);
    assertThat(amountDue()).isZero();
    assertThat(totals()).isEqualTo(Totals.ZERO);
    assertThat(events()).endsWith(EventType.ORDER_CANCELLED).doesNotContain(EventType.ORDER_PAID);
    assertThat(history())
        .endsWith(OrderHistoryType.CANCELLED)
        .doesNotContain(OrderHistoryType.PAID);
    assertThat(List.of(stock(mug), balance(ada))).containsExactly(stock, 5_000L);
    assertThat(isUsable(coupon)).isTrue();
    assertThat(invoices()).isEmpty();
  }
}
