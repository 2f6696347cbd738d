package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chromium.ChromiumNetworkConditions;

/**
 * Tests the console's actions in Chromium, with a second application process on the same database.
 */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class) // runs the two-process tests last
final class ConsoleActionsInBrowserTest {
  private static final String DATABASE = "jdbc:h2:mem:actions";

  private ConsoleVisit visit;
  private OrderingEngine engine;
  private Server database;
  private SecondShopProcess second;
  private int secondPort;

  @BeforeAll
  void start() throws Exception {
    visit = new ConsoleVisit("/ordering-engine", List.of("--spring.datasource.url=" + DATABASE));
    engine = visit.engine();
    database = Server.createTcpServer("-tcpPort", "0").start();
    secondPort = SecondShopProcess.freePort();
    startSecond();
  }

  private void startSecond() throws IOException {
    second =
        new SecondShopProcess(
            secondPort, "jdbc:h2:tcp://127.0.0.1:" + database.getPort() + "/mem:actions");
  }

  @AfterAll
  void stop() {
    if (second != null) {
      second.close();
      visit.close();
      database.stop();
    }
  }

  private ProductOptionId mug(long stock) {
    return engine
        .catalog()
        .add(NewProduct.named("Mug", Money.of(3_800), stock))
        .orElseThrow()
        .onlyOption()
        .id();
  }

  private Checkout cart(ProductOptionId option) {
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(1_000_000));
    return Checkout.by(engine.users().register(ada).orElseThrow().id()).item(option, 1);
  }

  private Order find(Order order) {
    return engine.orders().find(order.id()).orElseThrow();
  }

  private void open(String page) {
    visit.open("/ordering-engine/" + page);
  }

  private void openOnSecond(String page) {
    visit.until(
        "the second process responds",
        () -> {
          visit.browser.get("http://localhost:" + secondPort + "/ordering-engine/" + page);
          return visit.evaluate("!!document.querySelector('main form')");
        });
  }

  /** Returns the page's form as the browser would submit it. */
  private String formData() {
    return String.valueOf(
        visit.browser.executeScript(
            "return new URLSearchParams(new FormData(document.querySelector('main form'))).toString()"));
  }

  private static HttpResponse<String> post(int port, String form) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/ordering-engine/act"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void backButtonReturnsToReviewedAndRefusedForms() {
    var coupon = engine.coupons().create(NewCoupon.of(Money.of(1), 9)).orElseThrow().id();
    assertBackShowsNotice("coupon-external-id&id=" + coupon, "externalId", "TEN", "TEN");
    assertBackShowsNotice("option-external-id&id=" + mug(1), "externalId", "SKU", "SKU");
    assertBackShowsNotice("price&id=" + mug(1), "price", "12", "12");
    assertBackShowsNotice("stock&id=" + mug(1), "onHand", "many", "7");
  }

  /** Submits a form once per value, and then goes back through all of its pages. */
  private void assertBackShowsNotice(String action, String field, String... values) {
    open("act?do=" + action);
    for (String value : values) {
      visit.fill(field, value);
      // An unload listener keeps the page out of the back/forward cache.
      visit.browser.executeScript("addEventListener('unload', () => {})");
      visit.navigate(() -> visit.click("main button.primary"));
    }
    assertThat(visit.text()).contains("The change was saved.");
    for (int i = 0; i < values.length; i++) {
      visit.navigate(() -> visit.browser.navigate().back());
      assertThat(visit.find("body").getText()).as(action).contains("out of date");
    }
  }

  @Test
  void backButtonDoesNotRepeatRefund() throws IOException {
    Order order = engine.orders().checkout(cart(mug(1))).orElseThrow();
    open("find?of=order&q=" + order.id());
    visit.follow("Refund an amount");
    visit.fill("amount", "8");
    visit.follow("Review refund");
    visit.navigate(() -> visit.click("button.primary"));
    assertThat(visit.text())
        .contains("Refunded $8.00 to the customer's balance.", "olga (console)");

    visit.browser.navigate().back();
    visit.until(
        "the browser went back",
        () -> !visit.text().contains("Refunded $8.00 to the customer's balance."));
    if (visit.evaluate("!!document.querySelector('main button')")) {
      // The browser restored the form from its back/forward cache.
      visit.navigate(() -> visit.click("button.primary"));
    }
    assertThat(visit.text()).containsAnyOf("out of date", "submitted more than once");
    assertThat(find(order).refundedAmount()).isEqualTo(Money.of(800));
    visit.screenshot("console-stale");
  }

  /**
   * Repeats the double click until both requests reach the server, because a busy browser may drop
   * one request.
   */
  @Test
  void doubleClickCreatesOnlyOneRefund() {
    var network = new ChromiumNetworkConditions();
    network.setLatency(Duration.ofMillis(100));
    visit.browser.setNetworkConditions(network);
    try {
      assertThat(
              Stream.generate(this::refundByDoubleClick)
                  .limit(10)
                  .anyMatch(
                      text ->
                          text.contains(
                              "Refunded $10.00 to the customer's balance. The form was submitted more than once")))
          .as("both clicks have reached the server")
          .isTrue();
    } finally {
      visit.browser.deleteNetworkConditions();
    }
  }

  private String refundByDoubleClick() {
    Order order = engine.orders().checkout(cart(mug(1))).orElseThrow();
    open("act?do=refund&id=" + order.id());
    visit.fill("amount", "10");
    visit.follow("Review refund");
    visit.navigate(
        () ->
            visit.browser.executeScript(
                "arguments[0].click(); setTimeout(() => arguments[0].click(), 60)",
                visit.find("main button")));

    assertThat(visit.text()).doesNotContain("Nothing was changed", "out of date");
    assertThat(find(order).refundedAmount()).isEqualTo(Money.of(1_000));
    return visit.text();
  }

  @Test
  void enterKeyDoesNotSkipPriceConfirmation() {
    ProductOptionId mug = mug(1);
    open("act?do=price&id=" + mug);
    visit.navigate(() -> visit.fill("price", "1.200").sendKeys(Keys.ENTER));
    assertThat(visit.text()).contains("ambiguous");
    visit.navigate(() -> visit.fill("price", "１２,５０").sendKeys(Keys.ENTER));
    assertThat(visit.text()).contains("From $38.00 to $12.50");
    assertThat(engine.catalog().findOption(mug).orElseThrow().price()).isEqualTo(Money.of(3_800));

    visit.follow("Change price");
    assertThat(engine.catalog().findOption(mug).orElseThrow().price()).isEqualTo(Money.of(1_250));
  }

  @Test
  void excessPaymentRequiresConfirmation() throws IOException {
    Order order = engine.orders().place(cart(mug(1))).orElseThrow();
    open("act?do=confirm&id=" + order.id());
    visit.fill("bankReference", "SEPA-1");
    visit.fill("amount", "3800");
    visit.follow("Record payment");
    assertThat(visit.text()).contains("the excess of $3,762.00");
    assertThat(find(order)).isEqualTo(order);
    visit.screenshot("console-excess");
  }

  @Test
  void formFromSiblingSubdomainIsRejectedOverPlainHttp() {
    Order order = engine.orders().checkout(cart(mug(1))).orElseThrow();
    String console =
        "http://admin.shop.test:"
            + visit.port()
            + "/ordering-engine/act?do=cancel&id="
            + order.id();
    visit.browser.get("http://blog.shop.test:" + visit.port() + "/");
    visit.navigate(
        () ->
            visit.browser.executeScript(
                "document.body.appendChild(Object.assign(document.createElement('form'), {method: 'post', action: arguments[0]})).submit()",
                console));
    assertThat(visit.text()).contains("sent from another site");
    assertThat(find(order)).isEqualTo(order);

    visit.browser.get(console);
    visit.follow("Cancel order");
    assertThat(find(order).state()).isEqualTo(OrderState.CANCELLED);
  }

  @Test
  void selectedOrderIsShippedFromTheList() {
    ProductOptionId mug = mug(2);
    Order selected = engine.orders().checkout(cart(mug)).orElseThrow();
    Order other = engine.orders().checkout(cart(mug)).orElseThrow();
    open("orders?state=AWAITING_SHIPMENT&option=" + mug);
    visit.click("[name=order-" + selected.id() + "]");
    visit.follow("Ship selected");
    visit.press("Ship 1 order");
    visit.awaitText("Finished.");

    assertThat(find(selected).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(find(other)).isEqualTo(other);
  }

  @Test
  void stockCorrectionIsAppliedOnceWhenSentToTwoProcesses() throws Exception {
    ProductOptionId mug = mug(10);
    openOnSecond("act?do=stock&id=" + mug);
    visit.fill("onHand", "50");
    assertThat(post(visit.port(), formData()).statusCode()).isEqualTo(303);

    visit.follow("Change stock");
    assertThat(visit.text()).contains("out of date");
    assertThat(engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(50);
  }

  @Test
  void submittingRefundToTwoProcessesRefundsOnce() throws Exception {
    Order order = engine.orders().checkout(cart(mug(1))).orElseThrow();
    openOnSecond("act?do=refund&id=" + order.id());
    visit.fill("amount", "8");
    visit.follow("Review refund");
    String form = formData();

    Callable<Integer> onFirst = () -> post(visit.port(), form).statusCode();
    var first = new FutureTask<>(onFirst);
    new Thread(first).start();
    assertThat(List.of(post(secondPort, form).statusCode(), first.get())).containsExactly(303, 303);
    assertThat(find(order).refundedAmount()).isEqualTo(Money.of(800));
  }

  @Test
  void userCanResumeBulkCancellationAfterProcessCrash() throws Exception {
    ProductOptionId mug = mug(203);
    Checkout cart = cart(mug);
    List<Order> orders =
        Stream.generate(() -> engine.orders().checkout(cart).orElseThrow()).limit(203).toList();
    OrderQuery cancelled = OrderQuery.all().withOption(mug).inState(OrderState.CANCELLED);
    openOnSecond("act?do=cancel-orders&option=" + mug);

    try (Connection blocker = DriverManager.getConnection(DATABASE, "sa", "");
        Statement lock = blocker.createStatement()) {
      blocker.setAutoCommit(false);
      lock.execute(
          "SELECT id FROM ordering_order WHERE id = " + orders.get(100).id() + " FOR UPDATE");
      visit.press("Cancel 203 orders");
      visit.until("some are cancelled", () -> engine.orders().count(cancelled, 999) >= 60);
      second.close();
    }
    visit.awaitText("The action was interrupted");
    visit.screenshot("console-interrupted");
    startSecond();
    int done = engine.orders().count(cancelled, 999);
    assertThat(done).isLessThan(203);

    String interrupted = visit.browser.getWindowHandle();
    visit.browser.switchTo().newWindow(WindowType.TAB);
    openOnSecond("act?do=cancel-orders&option=" + mug);
    assertThat(visit.text()).contains("Cancel " + (203 - done) + " orders");
    visit.browser.switchTo().window(interrupted);
    visit.find("main button").click();
    visit.awaitText("Finished.");
    visit.screenshot("console-finished");

    assertThat(engine.orders().count(cancelled, 999)).isEqualTo(203);
    assertThat(engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(203);
    assertThat(engine.audit().drifts()).isEmpty();
  }
}
