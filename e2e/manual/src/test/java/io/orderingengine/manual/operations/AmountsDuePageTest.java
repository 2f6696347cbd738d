package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.Transfer;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the manual's advice on store credit, replacements and amounts due to its end. */
@ExtendWith(OrderingEngineExtension.class)
final class AmountsDuePageTest {
  private static final Money PRICE = Money.of(1_000);

  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final Payments payments;
  private final User ada;
  private final ProductOption mug;
  private OrderId orderId;

  AmountsDuePageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    payments = engine.payments();
    ada = shop.user("Ada", 0);
    mug = shop.product("Mug", 1_000, 3);
    RefundHandler cardsOnly =
        request -> {
          throw new UnknownPaymentException(request.paymentId());
        };
    MaintenanceSettings.of(engine.maintenance()).refundHandler(cardsOnly);
  }

  private void ship(long mugs, boolean isPaid) {
    orderId = orders.place(Checkout.by(ada.id()).item(mug.id(), mugs)).orElseThrow().id();
    if (isPaid) {
      receive(orderId, "pi_1", 1_000 * mugs);
    }
    orders.acceptUnpaid(orderId).orElseThrow();
    orders.ship(orderId).orElseThrow();
  }

  private void receive(OrderId id, String payment, long amount) {
    payments.record(id, PaymentEvent.received(payment, Money.of(amount))).orElseThrow();
  }

  private List<ReturnedItem> oneMug() {
    return List.of(ReturnedItem.toStock(mug.id(), 1));
  }

  private void assertEnd(long refunds, long net) {
    LocalDate today = LocalDate.ofInstant(shop.clock().instant(), ZoneOffset.UTC);
    Totals totals = engine.reports().totals(today.minusDays(30), today, ZoneOffset.UTC).total();
    assertThat(totals.refunds().total()).isEqualTo(Money.of(refunds));
    assertThat(totals.revenue().total()).isEqualTo(Money.of(net));
    assertThat(shop.balance(ada)).isZero();
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, 0, 0, 0));
    assertThat(engine.reports().openInvoices(ZoneOffset.UTC, PageRequest.oldestFirst(1)).items())
        .isEmpty();
    assertThat(engine.audit().drifts()).isEmpty();
  }

  /** Takes as much of the amount due as the balance holds. */
  Order collectWhatIsThere(Order order, String key) {
    Money balance = engine.balances().find(order.userId()).orElseThrow().amount();
    Money amount = balance.compareTo(order.toPay()) < 0 ? balance : order.toPay();
    return amount.isPositive() ? payments.collect(order.id(), amount, key).orElseThrow() : order;
  }

  @Test
  void spentCreditIsCollectedAsFarAsPossibleAndTheRestWrittenOff() {
    ship(1, true);
    orders
        .asStoreCredit()
        .grantRefund(orderId, NewRefund.empty().items(oneMug()), UUID.randomUUID().toString())
        .orElseThrow();
    engine.balances().withdraw(ada.id(), Money.of(400), "spent").orElseThrow();
    Order owing =
        payments.record(orderId, PaymentEvent.reversed("pi_1", "dp", PRICE)).orElseThrow();

    Order rest = collectWhatIsThere(collectWhatIsThere(owing, "first"), "second");
    assertThat(rest.toPay()).isEqualTo(Money.of(400));
    payments.writeOff(orderId).orElseThrow();
    assertEnd(1_000, -400);
  }

  @Test
  void creditMovesToTheCardAndALaterReturnIsRefundedInFull() {
    ship(2, true);
    orders
        .asStoreCredit()
        .grantRefund(orderId, NewRefund.empty().items(oneMug()), UUID.randomUUID().toString())
        .orElseThrow();

    engine.balances().withdraw(ada.id(), Money.of(100)).orElseThrow();
    String requestId = "request-1";

    // tag::creditToCard[]
    Money unspent = Money.of(900); // she has spent 100 of her credit of 1,000
    engine.payments().refundStoreCredit(orderId, unspent, requestId).orElseThrow();
    // end::creditToCard[]

    orders
        .grantRefund(orderId, NewRefund.empty().items(oneMug()), UUID.randomUUID().toString())
        .orElseThrow();
    assertThat(payments.pendingRefunds(orderId))
        .map(PendingRefund::amount)
        .containsExactly(unspent, PRICE);

    engine.balances().topUp(ada.id(), Money.of(100)).orElseThrow();
    payments.refundStoreCredit(orderId, "request-2").orElseThrow();
    assertEnd(2_000, 0);
  }

  @Test
  void creditThatWasAlsoRefundedInTheDashboardIsTakenBack() {
    ship(1, true);
    orders
        .asStoreCredit()
        .grantRefund(orderId, NewRefund.empty().items(oneMug()), UUID.randomUUID().toString())
        .orElseThrow();
    payments.record(orderId, PaymentEvent.refunded("pi_1", "re_1", PRICE)).orElseThrow();

    payments.refundStoreCredit(orderId, "credit-to-card").orElseThrow();

    assertThat(payments.pendingRefunds(orderId)).isEmpty();
    assertEnd(1_000, 0);
  }

  @Test
  void failingRefundBecomesCredit() {
    ship(1, true);
    orders
        .grantRefund(orderId, NewRefund.empty().items(oneMug()), UUID.randomUUID().toString())
        .orElseThrow();
    assertThat(engine.maintenance().runOnce().failures()).hasSize(1);
    // tag::settleAsCredit[]
    PendingRefund stuck = payments.pendingRefunds(orderId).get(0);
    payments.settleAsStoreCredit(stuck.id(), "credit-" + stuck.id()).orElseThrow();
    // end::settleAsCredit[]
    engine.balances().withdraw(ada.id(), PRICE, "spent").orElseThrow();
    assertEnd(1_000, 0);
  }

  @Test
  void brokenMugIsReplaced() {
    ship(1, true);
    // tag::replace[]
    ReturnedItem broken = ReturnedItem.discarded(mug.id(), 1).fromCustomer();
    orders.exchange(orderId, broken, mug.id(), orderId + "/replacement-1").orElseThrow();
    // end::replace[]
    orders.ship(orderId, NewShipment.ofRest().reference("1Z-2"), "parcel-2").orElseThrow();
    assertThat(shop.stock(mug)).isOne();
    assertEnd(0, 1_000);
  }

  @Test
  void wronglyRecordedTransferMovesToItsOrder() {
    OrderId wrong = orders.place(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow().id();
    OrderId right = orders.place(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow().id();
    Money amount = PRICE;
    payments.recordTransfer(wrong, "SEPA-7", amount).orElseThrow();
    assertThat(payments.recordTransfer(right, "SEPA-7", amount).rejection().orElseThrow().message())
        .contains("debts.md#a-payment-that-was-recorded-wrongly");

    for (int attempt = 0; attempt < 2; attempt++) {
      // tag::correction[]
      payments
          .withReason("belongs to order " + right)
          .correctPayment(wrong, Transfer.paymentIdOf("SEPA-7"), Money.ZERO)
          .orElseThrow();
      payments.recordTransfer(right, "SEPA-7", amount).orElseThrow();
      // end::correction[]
    }

    assertThat(orders.ship(wrong).isAccepted()).isFalse();
    orders.cancel(wrong).orElseThrow();
    assertThat(payments.pendingRefunds(wrong)).isEmpty();
    assertThat(orders.ship(right).isAccepted()).isTrue();
    LocalDate today = LocalDate.ofInstant(shop.clock().instant(), ZoneOffset.UTC);
    Totals totals = engine.reports().totals(today, today, ZoneOffset.UTC).total();
    assertThat(totals.chargebacks()).isEqualTo(Money.ZERO);
    assertThat(totals.revenue().total()).isEqualTo(PRICE);
    assertThat(
            engine
                .reports()
                .journal(today, today, ZoneOffset.UTC)
                .mapToLong(line -> line.manual().amount())
                .sum())
        .isEqualTo(1_000);
  }

  @Test
  void prepaidTransferArrivesAfterDaysAndIsRefundedByHand() {
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1);
    String requestId = "cart-1";
    // tag::prepayment[]
    Order order = orders.place(cart.payWithin(Duration.ofDays(10)), requestId).orElseThrow();
    String reference = order.id().toString(); // show it with toPay() and expiresAt()
    // end::prepayment[]
    shop.clock().advance(Duration.ofDays(9));
    engine.maintenance().runOnce().orElseThrow();
    String bankTransactionId = "2026-0042";
    Money amount = order.toPay();

    // tag::transfer[]
    payments.recordTransfer(OrderId.of(reference), bankTransactionId, amount).orElseThrow();
    // end::transfer[]

    assertThat(orders.find(order.id()).orElseThrow().state())
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
    orders.cancel(order.id()).orElseThrow();
    engine.maintenance().runOnce().orElseThrow();
    PendingRefund refund = payments.pendingRefunds(order.id()).get(0);
    assertThat(refund.awaitsTransfer()).isTrue();
    payments.recordManualRefund(refund.id()).orElseThrow();
    assertThat(payments.pendingRefunds(order.id())).isEmpty();
  }
}
