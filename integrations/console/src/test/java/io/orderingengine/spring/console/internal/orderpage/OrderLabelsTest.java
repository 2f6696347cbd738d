package io.orderingengine.spring.console.internal.orderpage;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an order's page names each change, and describes the money that the order holds. */
class OrderLabelsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String PAID = "|Paid by card or transfer|card|300|";

  private final OrderingStore store = InMemoryStore.create();
  private final ConsoleFixture shop = new ConsoleFixture(store);
  private final Orders orders = shop.engine.orders();
  private final Payments payments = shop.engine.payments();
  private final ProductOptionId mug = shop.mug(300);
  private final OrderId order =
      orders.place(Checkout.by(shop.customer("Ada", 1_000)).item(mug, 1)).orElseThrow().id();

  private String text() throws Exception {
    return shop.text("find?q=%23" + order);
  }

  private void record(PaymentEvent event) {
    payments.record(order, event).orElseThrow();
    shop.advanceTime(MINUTE);
  }

  private void pay(long amount) {
    record(PaymentEvent.received("card", Money.of(amount)));
  }

  private void correctTracking(String from, String to) throws Exception {
    pay(300);
    orders.ship(order, NewShipment.ofRest().reference(from), "k").orElseThrow();
    shop.advanceTime(MINUTE);
    String link = ConsoleFixture.linkOf(shop.page("find?q=%23" + order), "Change tracking number");
    shop.performAction(link, "tracking", to);
  }

  @Test
  void partlyPaidInvoiceIsNotCalledUnpaid() throws Exception {
    orders.acceptUnpaid(order).orElseThrow();
    orders.ship(order).orElseThrow();
    assertThat(text()).contains("|Shipped, unpaid|");

    pay(100);

    assertThat(text()).contains("|Shipped| |Partly paid|").doesNotContain("unpaid|");
  }

  @Test
  void correctedTrackingNumberShowsBothNumbers() throws Exception {
    correctTracking("1Z-typo", "1Z-7");

    assertThat(text()).containsSubsequence("|Tracking number changed.|", "1Z-typo → 1Z-7|");
    assertThat(shop.text("actions")).contains("1Z-typo → 1Z-7");
  }

  @Test
  void removedTrackingNumberIsNotKept() throws Exception {
    correctTracking("1Z-typo", "");

    assertThat(text()).contains("|Tracking number changed.|").doesNotContain("1Z-typo");
  }

  @Test
  void longestTrackingNumbersFitIntoTheNote() throws Exception {
    shop.user = "k".repeat(200);
    correctTracking("a".repeat(255), "b".repeat(255));

    assertThat(text()).contains("a → …b", "b".repeat(255));
  }

  @Test
  void changedDeadlineIsListed() throws Exception {
    orders.changeDeadline(order, shop.clock.instant().plus(Duration.ofDays(3))).orElseThrow();
    pay(300);

    assertThat(text()).contains("|Payment deadline changed to |2026-03-04");
  }

  @Test
  void retriedRefundIsNamed() throws Exception {
    pay(400);
    MaintenanceSettings.of(shop.engine.maintenance())
        .refundHandler(
            request -> {
              throw new IllegalStateException("the card has expired");
            });
    var unused = shop.engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
    shop.advanceTime(MINUTE);
    payments
        .withReason("kim")
        .retryRefund(payments.pendingRefunds(order).get(0).id())
        .orElseThrow();

    assertThat(text()).contains("|Refund retry requested.|kim|");
  }

  @Test
  void reasonStaysWithItsStepIfAnotherProcessCreatedTheRow() throws Exception {
    OrderingEngine other = new ConsoleFixture(store).engine;
    other.payments().record(order, PaymentEvent.received("card", Money.of(400))).orElseThrow();
    long parcel =
        other.orders().ship(order, NewShipment.ofRest().reference("1Z"), "k").orElseThrow().id();
    shop.advanceTime(MINUTE);
    orders.withReason("kim").voidShipment(order, parcel).orElseThrow();
    payments
        .withReason("lee")
        .recordManualRefund(payments.pendingRefunds(order).get(0).id())
        .orElseThrow();

    assertThat(text())
        .contains(
            "|Voided the shipment of 1 unit (1Z).|kim|",
            "|The refund of 100 was paid manually.|lee|");
  }

  @ParameterizedTest
  @CsvSource({"300, 0", "100, 200"})
  void chargedBackOrderIsNotPaidUntilReinstated(long amount, long net) throws Exception {
    pay(300);
    orders.ship(order).orElseThrow();
    record(PaymentEvent.reversed("card", "dp", Money.of(amount)));
    String reversed = PAID + "Chargebacks|-" + amount + "|Paid less refunds|" + net;
    assertThat(text()).contains(reversed + "|Amount due|" + amount + "|");
    payments.writeOff(order).orElseThrow();
    assertThat(text()).contains(reversed + "|Written off|" + amount + "|Amount due|0|");
    record(PaymentEvent.reinstated("card", "dp", Money.of(amount)));
    assertThat(text()).contains(PAID + "Amount due|0|");
  }

  @Test
  void reinstatementThatArrivesBeforeItsChargebackIsNoRefund() throws Exception {
    pay(300);
    record(PaymentEvent.reinstated("card", "dp", Money.of(100)));

    assertThat(text()).contains(PAID + "Amount due|0|");
  }

  @Test
  void cancellationAfterChargebackIsNoRefund() throws Exception {
    pay(300);
    record(PaymentEvent.reversed("card", "dp", Money.of(300)));
    orders.cancel(order).orElseThrow();

    assertThat(text()).contains(PAID + "Chargebacks|-300|Paid less refunds|0|Amount due|0|");
  }

  @ParameterizedTest
  @CsvSource({"300, 0", "100, 200"})
  void dashboardRefundIsShown(long amount, long net) throws Exception {
    pay(300);
    record(PaymentEvent.refunded("card", "re", Money.of(amount)));

    assertThat(text())
        .contains(
            "|Refunded outside the shop|-"
                + amount
                + "|Total after returns|"
                + net
                + PAID
                + "Refunded by provider|-"
                + amount
                + "|Paid less refunds|"
                + net
                + "|Amount due|0|");
  }

  @Test
  void returnWhoseValueIsWithheldIsNoRefund() throws Exception {
    pay(300);
    orders
        .grantRefund(
            order,
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1).keep(Money.of(300))),
            UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(text()).contains(PAID + "Amount due|0|");
  }

  @Test
  void storeCreditIsNamed() throws Exception {
    pay(300);
    orders.asStoreCredit().refundGoodwill(order, Money.of(100)).orElseThrow();

    assertThat(text())
        .contains(PAID + "Refunded as store credit|-100|Paid less refunds|200|Amount due|0|");
  }

  @Test
  void exchangeIsNeitherARefundNorAFreeItem() throws Exception {
    pay(300);
    ProductOptionId pot = ShopFixtures.over(shop.engine).product("Pot", 500, 1).id();
    orders.exchange(order, ReturnedItem.toStock(mug, 1), pot, "k").orElseThrow();

    assertThat(text())
        .contains(
            "|Exchanged 1 × Mug for Acme Pot, standard.|",
            PAID + "Amount due|0|",
            "|Mug|300 each|1 exchanged for Acme Pot, standard|300|",
            "|Acme Pot, standard|Replaces Mug, at no charge|1 to ship|Address and details|");
    assertThat(shop.text("orders")).contains("Pot").containsOnlyOnce("1 × ");
  }

  @Test
  void instalmentIsShown() throws Exception {
    assertThat(text()).contains("|Total|300|Amount due|300|");
    pay(100);
    assertThat(text()).contains("|Total|300|Paid by card or transfer|card|100|Amount due|200|");
  }
}
