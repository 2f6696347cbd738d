package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Follows a clerk with a bank statement, while maintenance runs. The pages of both widths are saved
 * in {@code target}.
 */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BankTransferInBrowserTest {
  private ConsoleVisit visit;
  private OrderingEngine engine;
  private Payments payments;
  private Checkout cart;

  @BeforeAll
  void start() {
    visit =
        new ConsoleVisit("/ordering-engine", List.of("--spring.datasource.url=jdbc:h2:mem:bank"));
    engine = visit.engine();
    payments = engine.payments();
    ShopFixtures shop = ShopFixtures.over(engine);
    cart = Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Flour", 39_80, 99).id(), 1);
  }

  @AfterAll
  void stop() {
    if (visit != null) {
      visit.close();
    }
  }

  private OrderId place() {
    return engine.orders().place(cart).orElseThrow().id();
  }

  private OrderState stateOf(OrderId id) {
    return engine.orders().find(id).orElseThrow().state();
  }

  private void open(String page, String text) {
    visit.until(
        "the page loads within the console's time limit, and shows " + text,
        () -> {
          visit.open("/ordering-engine/" + page);
          return visit.text().contains(text);
        });
  }

  private void record(OrderId order, String reference, String amount) {
    open("act?do=confirm&id=" + order, "transaction ID");
    visit.fill("bankReference", reference);
    visit.fill("amount", amount);
    visit.fill("note", "A. Lovelace, invoice " + order);
    visit.follow("Record payment");
  }

  private void correctToZero() throws IOException {
    visit.follow("Correct payment");
    visit.fill("total", "0");
    visit.fill("note", "mistyped");
    visit.follow("Correct payment");
    assertShows("correct", "to $0.00");
    visit.follow("Correct payment");
  }

  private void assertShows(String name, String text) throws IOException {
    visit.awaitText(text);
    visit.assertFitsBothWidths("transfer-" + name);
  }

  @Test
  void transferMovesToTheRightOrderAndIsFoundThere() throws IOException {
    OrderId wrong = place();
    OrderId right = place();
    record(wrong, "2026030100417", "39.80");

    record(right, "2026030100417", "39.80");
    assertShows("taken", "already identifies a payment of order " + wrong);
    visit.follow("Order " + wrong);
    correctToZero();
    assertShows("corrected", "The payment was corrected to $0.00");
    record(right, "2026030100417", "39.80");
    assertShows("moves", "It now moves to this order");
    visit.follow("Record payment");
    visit.find("[name=q]").clear();
    visit.navigate(() -> visit.find("[name=q]").sendKeys("2026030100417\n"));

    assertShows("found", "Order " + right);
    assertThat(List.of(stateOf(wrong), stateOf(right)))
        .containsExactly(OrderState.AWAITING_PAYMENT, OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void mistypedAmountIsRepairedAsTheRejectionSays() throws IOException {
    OrderId order = place();
    record(order, "2026030100418", "3.98");
    visit.follow("Record payment");

    record(order, "2026030100418", "39.80");
    assertShows("differs", "already recorded with $3.98");
    correctToZero();
    visit.follow("Record payment");
    assertShows("record", "transaction ID");
    assertThat(visit.text()).doesNotContain("already has a payment");
    record(order, "2026030100418", "39.80");

    assertThat(stateOf(order)).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void refundIsMarkedAfterMaintenanceHasRefundedACard() throws IOException {
    OrderId order = place();
    record(order, "2026030100419", "39.80");
    visit.follow("Cancel order");
    assertShows("cancel", "Cancel order: $39.80 to the original payments");
    visit.follow("Cancel order");
    assertShows("cancelled", "Transfer $39.80 to the customer");
    open("", "Refunds to transfer");
    assertShows("overview", "Chargebacks and corrections");
    open("repayments", "Export refunds to transfer");
    assertShows("refunds", "Transfer $39.80 to the customer");
    visit.until(
        "the form is open",
        () -> {
          visit.find("main summary").click();
          return visit.find("main details[open]").isDisplayed();
        });
    assertShows("mark", "Confirm only if you have paid $39.80");

    refundALateCardPayment(order);
    visit.follow("Mark as refunded");

    assertThat(visit.text()).doesNotContain("out of date");
    assertThat(payments.pendingRefunds(order)).isEmpty();
    open("find?of=order&q=" + order, "Refunded manually");
    assertShows("refunded", "Refunded by provider");
    open("reports", "Chargebacks and corrections");
    visit.assertFitsBothWidths("transfer-report");
  }

  /** A retry wakes the task, which would otherwise take a minute. The task may also be first. */
  private void refundALateCardPayment(OrderId order) {
    payments.record(order, PaymentEvent.received("pi_1", Money.of(39_80))).orElseThrow();
    for (PendingRefund refund : payments.pendingRefunds(order)) {
      if (!refund.awaitsTransfer()) {
        var unused = payments.retryRefund(refund.id());
      }
    }
    visit.until(
        "maintenance has refunded the card",
        () -> payments.pendingRefunds(order).stream().allMatch(PendingRefund::awaitsTransfer));
  }
}
