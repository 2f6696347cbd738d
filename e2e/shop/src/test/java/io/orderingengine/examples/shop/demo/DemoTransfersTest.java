package io.orderingengine.examples.shop.demo;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.HttpBrowser;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.examples.shop.ShopApplication;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.Transfer;
import io.orderingengine.value.Money;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Follows a customer on whose order of $14.04 staff record and correct bank transfers. */
final class DemoTransfersTest {
  private static final Map<String, String> CONTACT =
      Map.of(
          "email", "ada@example.org",
          "name", "Ada",
          "street", "12 Mill Road",
          "postcode", "97201",
          "city", "Portland",
          "country", "US");
  private static ConfigurableApplicationContext shop;
  private static OrderingEngine engine;
  private static Payments payments;

  private final HttpBrowser browser =
      HttpBrowser.of("http://localhost:" + shop.getEnvironment().getProperty("local.server.port"));
  private final ProductOptionId plate =
      engine
          .catalog()
          .add(NewProduct.named("Plate", Money.of(9_00), 50))
          .orElseThrow()
          .onlyOption()
          .id();
  private final OrderId order = buy();
  private final String reference = "bank-" + order;

  @BeforeAll
  static void open() {
    shop =
        SpringApplication.run(
            ShopApplication.class,
            "--server.port=0",
            "--ordering-engine.jobs=false",
            "--demo.orders=false",
            "--spring.datasource.url=jdbc:h2:mem:transfers");
    engine = shop.getBean(OrderingEngine.class);
    payments = engine.payments();
  }

  @AfterAll
  static void close() {
    try {
      assertThat(engine.audit().drifts()).isEmpty();
    } finally {
      shop.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"1404, 0", "1404, 500", "2000, 0", "500, 0", "500, 100", "500, 500"})
  void sheCanCheckOutAnotherCart(long recorded, long real) {
    transfer(recorded);
    correct(real);

    OrderId next = buy();

    assertThat(pay(next).text()).contains("This order is confirmed.");
    assertThat(find().toPay())
        .isEqualTo(Money.of(real == 0 && recorded < 14_04 ? 0 : 14_04 - real));
  }

  @Test
  void sheCanCheckOutAfterPartPaymentWasReversed() {
    transfer(5_00);
    var returned = PaymentEvent.reversed(Transfer.paymentIdOf(reference), "back", Money.of(5_00));
    payments.record(order, returned).orElseThrow();

    assertThat(pay(buy()).text()).contains("This order is confirmed.", "1 × Plate");
    assertThat(page()).contains("Received $0.00 Amount due $14.04");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5_00})
  void sheCanCheckOutAfterMoneyThatNeverArrivedWasSentBack(long real) {
    transfer(20_00);
    markAsRefunded();
    correct(real);

    assertThat(pay(buy()).text()).contains("This order is confirmed.");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5_00})
  void sheCanPayAfterMaintenanceHasClosedHerPaymentPage(long real) {
    act(order, "pay");
    transfer(14_04);
    runMaintenance();
    correct(real);

    assertThat(page())
        .contains("Received $%s.00 Amount due".formatted(real / 100), "recorded by mistake")
        .doesNotContain("under way", "Back to your cart");
    assertThat(pay(order).text())
        .contains("This order is confirmed.", "Received $14.04")
        .doesNotContain("Amount due", "by mistake");
    assertThat(payments.pendingRefunds(order)).isEmpty();
  }

  @Test
  void sheCanPayTheSameAmountAgainAfterHalfWasAStrangersTransfer() {
    transfer(7_02);
    assertThat(page()).contains("Received $7.02 Amount due $7.02");
    pay(order);
    correct(0);

    assertThat(page()).contains("Received $7.02 Amount due $7.02");
    assertThat(pay(order).text()).contains("This order is confirmed.", "Received $14.04");
  }

  @Test
  void pageForAnOldAmountIsCancelledAndFirstAmountCanBePaidLater() {
    String first = act(order, "pay").path();
    assertThat(act(order, "pay").path()).as("a second click").isEqualTo(first);
    transfer(5_00);
    assertThat(act(order, "pay").text()).contains("$9.04");
    assertThat(browser.get(first).order()).isEqualTo(order.value());
    correct(0);

    assertThat(pay(order).text()).contains("This order is confirmed.", "Received $14.04");
  }

  @Test
  void debitStaysUnderWayWhenStrangersTransferArrives() {
    browser.post(act(order, "pay").path(), Map.of("card", FakeProvider.BANK_DEBIT));
    transfer(5_00);

    assertThat(act(order, "pay").text()).contains("Your payment is under way");
  }

  @Test
  void lostWebhookOfPartPaymentLeavesRestPayable() {
    transfer(5_00);
    String page = act(order, "pay").path();
    correct(0);
    browser.post(page, Map.of("card", FakeProvider.SILENT_CARD));

    assertThat(page()).contains("Received $9.04 Amount due $5.00").doesNotContain("under way");
    assertThat(pay(order).text()).contains("This order is confirmed.");
  }

  @Test
  void herCardKeepsPayingBesideStrangersTransfer() {
    String page = act(order, "pay").path();
    transfer(5_00);
    browser.post(page, Map.of("card", FakeProvider.GOOD_CARD));
    runMaintenance();
    assertThat(page()).contains("Received $19.04", "To be refunded").doesNotContain("Refunded");

    correct(0);

    assertThat(page()).contains("Received $14.04").doesNotContain("efunded", "Amount due");
    assertThat(find().state()).isEqualTo(AWAITING_SHIPMENT);
  }

  @Test
  void herCardIsRefundedAfterCorrectionAndCancellation() {
    transfer(14_04);
    correct(0);
    pay(order);

    assertThat(act(order, "cancel").text())
        .contains("To be refunded To your card or bank account $14.04")
        .doesNotContain("Refunded");
    runMaintenance();
    assertThat(page())
        .contains("Refunded To your card or bank account $14.04")
        .doesNotContain("To be refunded");
  }

  @Test
  void noPageSaysRefundedBeforeStaffHaveSentTheMoney() {
    transfer(14_04);
    engine.orders().refundGoodwill(order, Money.of(14_04)).orElseThrow();
    runMaintenance();
    assertThat(page()).contains("To be refunded").doesNotContain("Refunded");
    assertThat(myOrders()).contains("To be refunded").doesNotContain("Refunded");

    markAsRefunded();

    assertThat(page()).contains("Refunded To your card").doesNotContain("To be refunded");
    assertThat(myOrders()).contains("Refunded").doesNotContain("To be refunded");
  }

  @Test
  void shippedOrderShowsWhatIsMissingAndTakesHerCard() {
    transfer(14_04);
    engine.orders().ship(order).orElseThrow();
    correct(4_04);

    assertThat(page()).contains("Received $4.04 Amount due $10.00", "recorded by mistake");
    String card = act(order, "pay").path();
    runMaintenance();
    browser.post(card, Map.of("card", FakeProvider.GOOD_CARD));
    assertThat(page()).contains("Received $14.04").doesNotContain("Amount due");
  }

  @Test
  void chargebackLowersWhatWasReceivedUntilItIsReinstated() {
    pay(order);
    String card = payments.history(order).get(0).event().paymentId();

    payments.record(order, PaymentEvent.reversed(card, "dispute", Money.of(4_04))).orElseThrow();
    assertThat(page()).contains("Received $10.00 Amount due $4.04").doesNotContain("by mistake");

    payments.record(order, PaymentEvent.reinstated(card, "dispute", Money.of(4_04))).orElseThrow();
    assertThat(page()).contains("Received $14.04").doesNotContain("Amount due");
  }

  @Test
  void storeCreditIsNotShownAsReceived() {
    transfer(5_00);
    engine.balances().topUp(find().userId(), Money.of(20_00)).orElseThrow();

    assertThat(act(order, "points").text())
        .contains("Paid with store credit $9.04", "Received $5.00")
        .doesNotContain("Amount due");
  }

  @Test
  void mailWithdrawsTheConfirmation() {
    transfer(14_04);
    correct(0);
    runMaintenance();

    assertThat(find().state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(myOrders()).contains("is confirmed", "Order " + order + " awaits payment again");
  }

  private OrderId buy() {
    browser.post("/store/cart/items", Map.of("option", plate));
    return OrderId.of(browser.checkOut(browser.get("/store/checkout"), CONTACT).order());
  }

  /** Presses Pay, and pays on the provider's page. */
  private Tab pay(OrderId id) {
    String page = act(id, "pay").path();
    assertThat(page).startsWith("/demo/payments/");
    return browser.post(page, Map.of("card", FakeProvider.GOOD_CARD));
  }

  private Tab act(OrderId id, String action) {
    return browser.post("/store/orders/" + id + "/" + action, Map.of());
  }

  private String page() {
    return browser.get("/store/orders/" + order).text();
  }

  private String myOrders() {
    return browser.get("/store/orders").text();
  }

  private Order find() {
    return engine.orders().find(order).orElseThrow();
  }

  private void transfer(long amount) {
    payments.recordTransfer(order, reference, Money.of(amount)).orElseThrow();
  }

  private void correct(long total) {
    payments.correctPayment(order, Transfer.paymentIdOf(reference), Money.of(total)).orElseThrow();
  }

  private void markAsRefunded() {
    payments.recordManualRefund(payments.pendingRefunds(order).get(0).id()).orElseThrow();
  }

  private static void runMaintenance() {
    assertThat(engine.maintenance().runOnce().failures()).isEmpty();
  }
}
