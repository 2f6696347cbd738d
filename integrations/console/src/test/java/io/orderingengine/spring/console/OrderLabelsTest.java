package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an order's page names each change, and describes the money that the order holds. */
class OrderLabelsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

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
  void correctedTrackingNumberShowsBothNumbers() throws Exception {
    correctTracking("1Z-typo", "1Z-7");

    assertThat(text()).containsSubsequence("|Tracking number changed|", "1Z-typo → 1Z-7|");
    assertThat(shop.text("actions")).contains("1Z-typo → 1Z-7");
  }

  @Test
  void removedTrackingNumberIsNotKept() throws Exception {
    correctTracking("1Z-typo", "");

    assertThat(text()).contains("|Tracking number changed|").doesNotContain("1Z-typo");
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

    assertThat(text()).contains("|Payment deadline changed|Expires: |2026-03-04");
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

    assertThat(text()).contains("|Refund retry requested|kim|");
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
        .contains("|Shipment voided|Units: 1, 1Z|kim|", "|Refunded manually|100|lee|");
  }

  @ParameterizedTest
  @CsvSource({"300, Reversed", "100, Partially reversed"})
  void chargedBackOrderIsNotPaidUntilReinstated(long amount, String label) throws Exception {
    pay(300);
    orders.ship(order).orElseThrow();
    record(PaymentEvent.reversed("card", "dp", Money.of(amount)));
    assertThat(text()).contains("|Payment|" + label + "|");
    payments.writeOff(order).orElseThrow();
    assertThat(text()).contains("|Payment|" + label + "|");
    record(PaymentEvent.reinstated("card", "dp", Money.of(amount)));
    assertThat(text()).contains("|Payment|Paid|");
  }

  @Test
  void cancellationAfterChargebackIsNoRefund() throws Exception {
    pay(300);
    record(PaymentEvent.reversed("card", "dp", Money.of(300)));
    orders.cancel(order).orElseThrow();

    assertThat(text()).contains("|Payment|Reversed|");
  }

  @ParameterizedTest
  @CsvSource({"300, Fully refunded", "100, Partially refunded"})
  void dashboardRefundIsShown(long amount, String label) throws Exception {
    pay(300);
    record(PaymentEvent.refunded("card", "re", Money.of(amount)));

    assertThat(text()).contains("|Payment|" + label + "|");
  }

  @Test
  void returnWhoseValueIsWithheldIsNoRefund() throws Exception {
    pay(300);
    orders
        .refundItems(order, List.of(ReturnedItem.toStock(mug, 1).keep(Money.of(300))))
        .orElseThrow();

    assertThat(text()).contains("|Payment|Paid|");
  }

  @Test
  void storeCreditIsNamed() throws Exception {
    pay(300);
    orders.asStoreCredit().refund(order, Money.of(100)).orElseThrow();

    assertThat(text()).contains("|Refunded as store credit|100|", "|Payment|Partially refunded|");
  }

  @Test
  void exchangeIsNeitherARefundNorAFreeItem() throws Exception {
    pay(300);
    ProductOptionId pot = ShopFixtures.over(shop.engine).product("Pot", 500, 1).id();
    orders.exchange(order, ReturnedItem.toStock(mug, 1), pot, "k").orElseThrow();

    assertThat(text())
        .contains(
            "|Exchanged|300|Units: 1|",
            "|Payment|Paid|",
            "|300|1|0|0|1|",
            "|Replacement, worth 300 in total|");
    assertThat(shop.text("orders")).contains("Pot").containsOnlyOnce("1 × ");
  }

  @Test
  void instalmentIsShown() throws Exception {
    assertThat(text()).contains("|Payment|Unpaid|");
    pay(100);
    assertThat(text()).contains("|Payment|Partially paid|");
  }
}
