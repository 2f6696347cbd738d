package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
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
    assertThat(totals.net().total()).isEqualTo(Money.of(net));
    assertThat(shop.balance(ada)).isZero();
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, 0, 0));
    assertThat(engine.reports().unpaidInvoices(PageRequest.oldestFirst(1)).items()).isEmpty();
    assertThat(engine.audit().drifts()).isEmpty();
  }

  // tag::collect[]
  /** Takes as much of the amount due as the balance holds. */
  Order collectWhatIsThere(Order order, String key) {
    Money balance = engine.balances().find(order.userId()).orElseThrow().amount();
    Money amount = balance.compareTo(order.toPay()) < 0 ? balance : order.toPay();
    return amount.isPositive() ? payments.collect(order.id(), amount, key).orElseThrow() : order;
  }

  // end::collect[]

  @Test
  void spentCreditIsCollectedAsFarAsPossibleAndTheRestWrittenOff() {
    ship(1, true);
    orders.asStoreCredit().refundItems(orderId, oneMug()).orElseThrow();
    engine.balances().withdraw(ada.id(), Money.of(400), "spent").orElseThrow();
    Order owing =
        payments.record(orderId, PaymentEvent.reversed("pi_1", "dp", PRICE)).orElseThrow();

    Order rest = collectWhatIsThere(collectWhatIsThere(owing, "first"), "second");
    assertThat(rest.toPay()).isEqualTo(Money.of(400));
    payments.writeOff(orderId).orElseThrow();
    assertEnd(1_000, -400);
  }

  @Test
  void creditOfAFullyRefundedOrderMovesToTheCard() {
    ship(1, true);
    orders.asStoreCredit().refundItems(orderId, oneMug()).orElseThrow();
    PaymentEvent webhook = PaymentEvent.refunded("pi_1", "re_1", PRICE);
    // tag::creditToCard[]
    payments.record(orderId, webhook).orElseThrow(); // the dashboard refund: 1,000 are now due
    payments.collect(orderId, orderId + "/credit-to-card").orElseThrow();
    // end::creditToCard[]
    assertEnd(1_000, 0);
  }

  @Test
  void spentCreditLeavesADebtAfterTheDashboardRefund() {
    ship(1, true);
    orders.asStoreCredit().refundItems(orderId, oneMug()).orElseThrow();
    engine.balances().withdraw(ada.id(), PRICE, "spent").orElseThrow();
    payments.record(orderId, PaymentEvent.refunded("pi_1", "re_1", PRICE)).orElseThrow();

    assertThat(payments.collect(orderId, "credit-to-card").rejection())
        .containsInstanceOf(InsufficientBalance.class);
    assertThat(engine.reports().reversedOrders(PageRequest.oldestFirst(9)).items())
        .map(Order::toPay)
        .containsExactly(PRICE);
  }

  @Test
  void creditThatIsWithdrawnBeforeTheDashboardRefundCannotBeSpent() {
    ship(1, true);
    orders.asStoreCredit().refundItems(orderId, oneMug()).orElseThrow();
    engine.balances().withdraw(ada.id(), PRICE, orderId + "/hold").orElseThrow();
    assertThat(orders.checkout(Checkout.by(ada.id()).item(mug.id(), 1)).rejection())
        .containsInstanceOf(InsufficientBalance.class);

    payments.record(orderId, PaymentEvent.refunded("pi_1", "re_1", PRICE)).orElseThrow();
    engine.balances().topUp(ada.id(), PRICE, orderId + "/release").orElseThrow();
    payments.collect(orderId, orderId + "/credit-to-card").orElseThrow();
    assertEnd(1_000, 0);
  }

  @Test
  void creditOfAPartlyRefundedOrderIsPaidOutAndALaterReturnIsRefundedInFull() {
    ship(2, true);
    orders.asStoreCredit().refundItems(orderId, oneMug()).orElseThrow();
    engine.balances().withdraw(ada.id(), PRICE, "bank transfer").orElseThrow();
    assertEnd(1_000, 1_000);
    orders.refundItems(orderId, oneMug()).orElseThrow();
    assertThat(payments.pendingRefunds(orderId)).map(PendingRefund::amount).containsExactly(PRICE);
  }

  private void creditTheGoodsAndKeepTheFee() {
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1).addFee(Money.of(300));
    orderId = orders.place(cart).orElseThrow().id();
    receive(orderId, "pi_1", 1_300);
    orders.ship(orderId).orElseThrow();
    orders.asStoreCredit().refundItems(orderId, oneMug()).orElseThrow();
  }

  @Test
  void creditOfAnOrderWithAKeptFeeIsPaidOut() {
    creditTheGoodsAndKeepTheFee();
    engine.balances().withdraw(ada.id(), PRICE, "bank transfer").orElseThrow();
    assertEnd(1_000, 300);
  }

  @Test
  void dashboardRefundLeavesTheKeptFeeInTheBalanceUntilItIsWithdrawn() {
    creditTheGoodsAndKeepTheFee();
    payments.record(orderId, PaymentEvent.refunded("pi_1", "re_1", PRICE)).orElseThrow();
    payments.collect(orderId, "credit-to-card").orElseThrow();
    assertThat(shop.balance(ada)).isEqualTo(300);

    engine.balances().withdraw(ada.id(), Money.of(300), "rest of the credit").orElseThrow();
    assertEnd(1_300, 0);
  }

  @Test
  void failingRefundBecomesCredit() {
    ship(1, true);
    orders.refundItems(orderId, oneMug()).orElseThrow();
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
}
