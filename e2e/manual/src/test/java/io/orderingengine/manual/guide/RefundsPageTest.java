package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Follows each row and example of docs/guide/refunds.md, and the ledger table of
 * docs/guide/payments.md.
 */
@ExtendWith(OrderingEngineExtension.class)
final class RefundsPageTest {
  private final List<RefundRequest> requests = new ArrayList<>();
  private final TestShop shop;
  private final Orders orders;
  private final Payments payments;
  private final User ada;
  private final ProductOption mug;
  private OrderId orderId;
  private boolean isProviderDown;

  RefundsPageTest(TestShop shop) {
    this.shop = shop;
    MaintenanceSettings.of(shop.engine().maintenance()).refundHandler(this::send);
    orders = shop.engine().orders();
    payments = shop.engine().payments();
    ada = shop.user("Ada", 5_000);
    mug = shop.product("Mug", 1_000, 3);
    orderId = orders.place(threeMugs()).orElseThrow().id();
  }

  @Test
  void cancellationRefundsAndRestocks() {
    receive("pi_1", 3_000);
    orders.cancel(orderId, "k").orElseThrow();
    assertThat(sent()).containsExactly(3_000L);
    assertThat(shop.stock(mug)).isEqualTo(3);
  }

  @Test
  void returnIsRefundedLessTheReturnFee() {
    payAndShip();
    refund(mugs(1).keep(Money.of(200)));
    assertThat(sent()).containsExactly(800L);
    assertThat(shop.stock(mug)).isOne();
  }

  @Test
  void storeCreditIsNotSentAndPaysAnotherOrder() {
    payAndShip();
    NewRefund returned = NewRefund.empty().item(mugs(1));
    // tag::storeCredit[]
    String key = orderId + "/return-2";
    Refund refund = orders.asStoreCredit().grantRefund(orderId, returned, key).orElseThrow();
    // end::storeCredit[]
    assertThat(sent()).isEmpty();
    assertThat(shop.balance(ada)).isEqualTo(6_000);
    assertThat(find().refundableAmount()).isEqualTo(Money.of(2_000));
    Checkout cart = Checkout.by(ada.id()).item(shop.product("Pot", 1_500, 1).id(), 1);
    assertThat(orders.place(cart.fromBalance(refund.toBalance())).orElseThrow().toPay())
        .isEqualTo(Money.of(500));
  }

  @Test
  void returnedReplacementRefundsWhatTheOldUnitCost() {
    ProductOptionId mediumId = mug.id();
    ProductOptionId largeId = shop.product("Large mug", 1_500, 1).id();
    replaceOrder(Checkout.by(ada.id()).item(mediumId, 1).coupon(shop.coupon(ada, 200).id()));
    receive("pi_1", 800);
    ship(1);
    // tag::exchange[]
    ReturnedItem tooSmall = ReturnedItem.toStock(mediumId, 1);
    orders.exchange(orderId, tooSmall, largeId, orderId + "/exchange-1").orElseThrow();
    // end::exchange[]
    assertThat(state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(sent()).isEmpty();
    refund(ReturnedItem.toStock(largeId, 1));
    assertThat(sent()).containsExactly(800L);
  }

  @Test
  void creditNoteShowsEachLine() {
    replaceOrder(threeMugs().addCharge(mug.id(), Money.of(240)));
    payAndShip();
    refund(mugs(2).keep(Money.of(100)));
    orders.refundGoodwill(orderId, Money.of(50)).orElseThrow();
    List<String> page = new ArrayList<>();

    // tag::creditNote[]
    for (CreditNote note : orders.details(orderId).orElseThrow().creditNotes()) {
      for (CreditNoteLine line : note.lines()) {
        page.add(Objects.toString(line.name(), line.type().name()) + ": " + line.amount());
      }
    }
    // end::creditNote[]

    assertThat(page).containsExactly("Acme Mug, standard: 2060", "ADJUSTMENT: 50");
  }

  @Test
  void damagedGoodsAreNotRestocked() {
    payAndShip();
    refund(ReturnedItem.discarded(mug.id(), 1));
    assertThat(sent()).containsExactly(1_000L);
    assertThat(shop.stock(mug)).isZero();
  }

  @Test
  void refundOfUnshippedUnitsCompletesTheOrder() {
    receive("pi_1", 3_000);
    ship(1);
    refund(mugs(2).neverShipped());
    assertThat(sent()).containsExactly(2_000L);
    assertThat(state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void couponIsUsableAfterFullReturn() {
    Checkout cart = threeMugs().coupon(shop.coupon(ada, 300).id());
    replaceOrder(cart);
    payAndShip();
    refund(mugs(3));
    orders.returnCoupon(orderId).orElseThrow();
    assertThat(orders.place(cart).orElseThrow().toPay()).isEqualTo(Money.of(2_700));
  }

  @Test
  void feeIsRefundedWithoutGoods() {
    replaceOrder(threeMugs().addFee(Money.of(500)));
    payAndShip();
    orders.grantRefund(orderId, NewRefund.empty().remainingFee(), "k").orElseThrow();
    assertThat(sent()).containsExactly(500L);
    assertThat(shop.stock(mug)).isZero();
  }

  @Test
  void underpaymentLeavesAmountDue() {
    receive("pi_1", 2_000);
    assertThat(due()).isEqualTo(1_000);
    assertThat(state()).isEqualTo(OrderState.AWAITING_PAYMENT);
  }

  @Test
  void overpaymentAndSecondPaymentAreRefunded() {
    receive("pi_1", 3_500);
    assertThat(sent()).containsExactly(500L);
    receive("pi_2", 3_000);
    assertThat(sent()).containsExactly(500L, 3_000L);
    assertThat(state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void latePaymentIsRefunded() {
    orders.cancel(orderId).orElseThrow();
    receive("pi_1", 3_000);
    assertThat(sent()).containsExactly(3_000L);
    assertThat(state()).isEqualTo(OrderState.CANCELLED);
  }

  @Test
  void dashboardRefundIsDeductedFromReturn() {
    payAndShip();
    record(PaymentEvent.refunded("pi_1", "dashboard", Money.of(300)));
    assertThat(due()).isZero();
    assertThat(refund(mugs(1)).alreadyReturned()).isEqualTo(Money.of(300));
    assertThat(sent()).containsExactly(700L);
    orders.refundGoodwill(orderId, Money.of(300)).orElseThrow();
    assertThat(sent()).containsExactly(700L, 300L);
  }

  @Test
  void dashboardRefundIsDeductedFromCancellation() {
    receive("pi_1", 3_000);
    record(PaymentEvent.refunded("pi_1", "dashboard", Money.of(1_000)));
    assertThat(due()).isZero();
    orders.cancel(orderId).orElseThrow();
    assertThat(sent()).containsExactly(2_000L);
  }

  @Test
  void failedRefundIsSentAfterRetry() {
    payments.retryRefund(failedRefund()).orElseThrow();
    assertThat(sent()).containsExactly(3_000L);
  }

  @Test
  void manualRefundIsNotSent() {
    payments.recordManualRefund(failedRefund()).orElseThrow();
    assertThat(sent()).isEmpty();
    assertThat(payments.pendingRefunds(orderId)).isEmpty();
  }

  @Test
  void refundWithSecondIdCountsTwiceWithoutItsKey() {
    payAndShip();
    orders.refundGoodwill(orderId, Money.of(300)).orElseThrow();
    assertThat(sent()).containsExactly(300L);
    PaymentEvent webhook = PaymentEvent.refunded("pi_1", "re_2", Money.of(300));
    record(webhook);
    assertThat(find().heldFromProviders()).isEqualTo(Money.of(2_400));
    record(webhook.withRefundKey(requests.get(0).key()));
    assertThat(find().heldFromProviders()).isEqualTo(Money.of(2_700));
  }

  @Test
  void chargebackIsDueUntilTheDisputeIsWon() {
    chargeBack();
    assertThat(due()).isEqualTo(1_000);
    assertThat(state()).isEqualTo(OrderState.PAYMENT_REVERSED);
    record(PaymentEvent.reinstated("pi_1", "dp_1", Money.of(1_000)));
    assertThat(state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void chargebackIsRepaidByCard() {
    chargeBack();
    receive("pi_2", 1_000);
    assertThat(due()).isZero();
    assertThat(sent()).isEmpty();
  }

  @Test
  void chargebackIsRepaidFromBalance() {
    chargeBack();
    orders.pay(orderId).orElseThrow();
    assertThat(due()).isZero();
    assertThat(shop.balance(ada)).isEqualTo(4_000);
  }

  @Test
  void writtenOffChargebackIsNoOpenWork() {
    chargeBack();
    payments.writeOff(orderId).orElseThrow();
    assertThat(shop.engine().reports().openWork().reversedOrders()).isZero();
    assertThat(due()).isEqualTo(1_000);
  }

  @Test
  void writtenOffInvoiceIsNotListed() {
    orders.acceptUnpaid(orderId).orElseThrow();
    ship(3);
    payments.writeOff(orderId).orElseThrow();
    PageRequest first = PageRequest.oldestFirst(1);
    assertThat(shop.engine().reports().openInvoices(ZoneOffset.UTC, first).items()).isEmpty();
    assertThat(state()).isEqualTo(OrderState.SHIPPED_UNPAID);
  }

  @Test
  void refusedParcelCancelsTheOrder() {
    orders.acceptUnpaid(orderId).orElseThrow();
    ship(3);
    orders.returnUnpaid(orderId).orElseThrow();
    assertThat(state()).isEqualTo(OrderState.CANCELLED);
    assertThat(shop.stock(mug)).isEqualTo(3);
  }

  @Test
  void lastRefusedParcelCancelsTheOrderWithItsFee() {
    replaceOrder(threeMugs().addFee(Money.of(500)));
    orders.acceptUnpaid(orderId).orElseThrow();
    ship(1);
    ship(2);
    refund(mugs(1));
    assertThat(due()).isEqualTo(2_500);
    refund(mugs(2));
    orders.returnUnpaid(orderId).orElseThrow();
    assertThat(state()).isEqualTo(OrderState.CANCELLED);
    assertThat(due()).isZero();
  }

  @Test
  void allRefusedParcelsAreReturnedWithThePoints() {
    replaceOrder(threeMugs().addFee(Money.of(300)).fromBalance(Money.of(400)));
    orders.acceptUnpaid(orderId).orElseThrow();
    ship(1);
    ship(2);
    orders.returnAllUnpaid(orderId).orElseThrow();
    assertThat(state()).isEqualTo(OrderState.CANCELLED);
    assertThat(shop.balance(ada)).isEqualTo(5_000);
  }

  @Test
  void paymentAfterAWaiverIsRefunded() {
    orders.waive(orderId, Money.of(20), "k").orElseThrow();
    receive("pi_1", 3_000);
    assertThat(sent()).containsExactly(20L);
  }

  @Test
  void waivedOrderShips() {
    orders.waive(orderId, "k").orElseThrow();
    ship(3);
    assertThat(state()).isEqualTo(OrderState.SHIPPED);
    assertThat(sent()).isEmpty();
  }

  private String send(RefundRequest request) {
    if (isProviderDown) {
      throw new IllegalStateException("no response");
    }
    requests.add(request);
    return "re_" + requests.size();
  }

  /** Runs maintenance, and returns all amounts that the provider has refunded. */
  private List<Long> sent() {
    shop.engine().maintenance().runOnce();
    return requests.stream().map(request -> request.amount().amount()).toList();
  }

  /** Returns the id of a refund that is not retried automatically. */
  private long failedRefund() {
    receive("pi_1", 3_000);
    orders.cancel(orderId).orElseThrow();
    isProviderDown = true;
    assertThat(sent()).isEmpty();
    isProviderDown = false;
    shop.clock().advance(Duration.ofHours(1));
    assertThat(sent()).isEmpty();
    return payments.pendingRefunds(orderId).get(0).id();
  }

  private Checkout threeMugs() {
    return Checkout.by(ada.id()).item(mug.id(), 3);
  }

  private void replaceOrder(Checkout cart) {
    orders.cancel(orderId).orElseThrow();
    orderId = orders.place(cart).orElseThrow().id();
  }

  private void chargeBack() {
    payAndShip();
    record(PaymentEvent.reversed("pi_1", "dp_1", Money.of(1_000)));
  }

  private void payAndShip() {
    receive("pi_1", due());
    ship(3);
  }

  private void ship(long units) {
    orders.ship(orderId, NewShipment.of(mug.id(), units), "parcel-of-" + units).orElseThrow();
  }

  private void receive(String paymentId, long amount) {
    record(PaymentEvent.received(paymentId, Money.of(amount)));
  }

  private void record(PaymentEvent event) {
    payments.record(orderId, event).orElseThrow();
  }

  private ReturnedItem mugs(long units) {
    return ReturnedItem.toStock(mug.id(), units);
  }

  private Refund refund(ReturnedItem item) {
    return orders.grantRefund(orderId, NewRefund.empty().item(item), item.toString()).orElseThrow();
  }

  private Order find() {
    return orders.find(orderId).orElseThrow();
  }

  private OrderState state() {
    return find().state();
  }

  private long due() {
    return find().toPay().amount();
  }
}
