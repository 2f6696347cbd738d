package io.orderingengine.examples.shop;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.CANCELLED;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests the storefront over HTTP, as its customers use it. */
final class StorefrontTest {
  private static final String EMAIL = "ada@example.org";
  private static final String ADDRESS = "12 Mill Road";
  private static ConfigurableApplicationContext shop;
  private static OrderingEngine engine;

  private final HttpBrowser browser = newBrowser();
  private final ProductOptionId lastMug = product("Last mug", 30_00, 1);
  private final ProductOptionId plate = product("Plate", 9_00, 50);

  @BeforeAll
  static void open() {
    shop =
        SpringApplication.run(
            ShopApplication.class,
            "--server.port=0",
            "--ordering-engine.jobs=false",
            "--spring.datasource.url=jdbc:h2:mem:storefront");
    engine = shop.getBean(OrderingEngine.class);
  }

  @AfterAll
  static void close() {
    try {
      assertThat(engine.audit().drifts()).isEmpty();
    } finally {
      shop.close();
    }
  }

  @Test
  void visitorsCartIsQuotedWithCodeAndSurvivesLogin() {
    add(lastMug);
    assertThat(enter(" WELCOME ").text()).contains("Code −$5.00", "Total $29.00");
    Tab cart = logIn();
    assertThat(cart.text()).contains("Total $29.00").doesNotContain("Log in");
    OrderId order = checkOut(cart);
    assertThat(payByCard(order).text()).contains("Thank you!");
    assertThat(engine.orders().metadata(order))
        .isEqualTo(Map.of("email", EMAIL, "address", ADDRESS));
    assertThat(browser.get("/store").text()).contains("Nothing yet.");
  }

  @Test
  void productsAreSearchedSortedAndPaged() {
    for (int i = 1; i <= 7; i++) {
      product("Café cup " + i, 20_00 - i, 1);
    }
    Tab first = browser.get("/store?q=CAFE+cup&sort=LOWEST_PRICE");
    assertThat(first.text())
        .containsSubsequence("cup 7", "cup 2", "Page 1 of 2", "Next")
        .doesNotContain("cup 1", "Previous");
    assertThat(first.html()).contains("\"/store?q=CAFE%20cup&amp;sort=LOWEST_PRICE&amp;page=2\"");

    String secondPage = "/store/cart/items?q=cafe&sort=LOWEST_PRICE&page=2";
    assertThat(browser.post(secondPage, Map.of("option", plate)).text())
        .contains("cup 1", "Page 2 of 2", "Previous", "Total $13.00")
        .doesNotContain("Next");
    assertThat(browser.get("/store?q=%25").text()).contains("No products found.");
    assertThat(browser.get("/store?page=0").text()).contains("Page 1 of");
  }

  @Test
  void schoolCodeDiscountsOnlyItsProducts() {
    add(plate);
    assertThat(enter("SCHOOL").text()).contains("Your code is for other products.");
    var pencils = engine.catalog().search(ProductQuery.all().containing("pencils")).products();
    Tab cart = add(pencils.get(0).onlyOption().id());
    assertThat(cart.text()).contains("Code −$1.00", "Total $17.00");
    assertThat(payByCard(checkOut(cart)).text()).contains("Thank you!", "Total $17.00");
  }

  @Test
  void backFromPaymentPageKeepsLastUnitAndLastCode() {
    add(lastMug);
    OrderId first = checkOut(enter(singleUseCode()));

    Tab cart = add(plate);
    assertThat(cart.text()).contains("Total $40.00");
    assertThat(cart.html()).doesNotContain("class=\"problem\"");
    OrderId second = checkOut(cart);

    assertThat(payByCard(first).text()).contains("You changed this order.");
    assertThat(engine.payments().history(first)).isEmpty();
    assertThat(payByCard(second).text()).contains("Thank you!", "Total $40.00");
    assertThat(myOrders().text())
        .contains("Order " + second + " is confirmed")
        .doesNotContain("Order " + first + " ", "ancelled");
  }

  @Test
  void doubleClickPlacesAndPaysOneOrder() {
    add(lastMug);
    Tab cart = enter(singleUseCode());
    var click = CompletableFuture.supplyAsync(() -> checkOut(cart));
    OrderId order = checkOut(cart);
    assertThat(List.of(click.join(), checkOut(cart))).containsOnly(order);

    var payment = CompletableFuture.supplyAsync(() -> payByCard(order));
    assertThat(List.of(payByCard(order), payment.join()))
        .allMatch(tab -> tab.text().contains("Thank you!"));
    assertThat(browser.checkOut(cart, EMAIL, ADDRESS).path()).isEqualTo("/store/orders");
    assertThat(states(order)).containsExactly(AWAITING_SHIPMENT);
    assertThat(engine.payments().history(order)).hasSize(1);
  }

  @Test
  void twoTabsLeaveOneLiveOrder() {
    OrderId first = checkOut(add(lastMug));
    Tab left = browser.get("/store");
    Tab right = browser.get("/store");
    var otherTab = CompletableFuture.supplyAsync(() -> checkOut(left));
    assertThat(List.of(checkOut(right), otherTab.join())).doesNotContain(first);
    assertThat(states(first))
        .containsOnlyOnce(AWAITING_PAYMENT)
        .containsOnly(AWAITING_PAYMENT, CANCELLED);
  }

  @Test
  void orderThatWasPaidMeanwhileIsNotReplaced() {
    Tab oldTab = add(lastMug);
    OrderId order = checkOut(browser.get("/store"));
    engine
        .payments()
        .record(order, PaymentEvent.received("webhook", Money.of(34_00)))
        .orElseThrow();

    assertThat(browser.checkOut(oldTab, EMAIL, ADDRESS).text()).contains("Thank you!");
    assertThat(states(order)).containsExactly(AWAITING_SHIPMENT);
  }

  @Test
  void cartEndsWhenShopAcceptsItsOrderUnpaid() {
    OrderId order = checkOut(add(lastMug));
    engine.orders().acceptUnpaid(order).orElseThrow();
    assertThat(browser.get("/store").text()).contains("Thank you!");
    assertThat(browser.get("/store").text()).contains("Nothing yet.");
  }

  @Test
  void sessionKeepsOneGuestThroughRejectionCorrectionAndSecondOrder() {
    Tab cart = add(lastMug);
    int guests = engine.users().search("Guest", 1_000).size();
    engine.catalog().changePrice(lastMug, Money.of(31_00)).orElseThrow();
    cart = browser.checkOut(cart, "typo@example.org", ADDRESS);
    assertThat(cart.text()).contains("Your cart has changed.", "Total $35.00", ADDRESS);

    assertThat(browser.checkOut(cart, "typo@example.org", ADDRESS).text()).contains("Pay by card");
    OrderId corrected = checkOut(cart);
    payByCard(corrected);
    OrderId second = checkOut(add(plate));

    assertThat(myOrders().text())
        .contains("Order " + second, "To ada@example.org: Order " + corrected);
    assertThat(engine.users().search("Guest", 1_000)).hasSize(guests + 1);
  }

  @Test
  void loginReleasesGuestsUnpaidOrder() {
    OrderId asGuest = checkOut(add(lastMug));
    assertThat(states(checkOut(logIn()))).containsExactly(AWAITING_PAYMENT);
    assertThat(states(asGuest)).containsExactly(CANCELLED);
  }

  @Test
  void engravingIsPricedOnServerAndDiscountedByCode() {
    add(shop.getBean(CatalogInitializer.class).namePlate());
    browser.post("/store/cart/engraving", Map.of("text", "Ada Byron"));
    Tab cart = enter(singleUseCode());
    assertThat(cart.text()).contains("$14.00", "Code −$1.40", "Total $16.60");
    assertThat(browser.post("/store/cart/engraving", Map.of("text", "x".repeat(31))).text())
        .contains("at most 30 characters", "Total $16.60");

    Order order = engine.orders().find(checkOut(cart)).orElseThrow();
    assertThat(order.items().get(0).unitPrice()).isEqualTo(Money.of(14_00));
    assertThat(myOrders().text()).contains("Engraving: Ada Byron");
  }

  @Test
  void orderPaidWithPointsIsChangedOnlyOnRequest() {
    logIn();
    add(lastMug);
    OrderId paid = checkOut(enter(singleUseCode()));
    Tab oldTab = browser.get("/store");
    act(paid, "points");
    assertThat(myOrders().text()).contains("Change items");

    act(paid, "change");
    assertThat(checkOut(oldTab)).isEqualTo(paid);
    act(paid, "change");
    Tab cart = add(plate);
    assertThat(cart.text()).contains("Change order " + paid, "Total $40.00", ADDRESS);
    OrderId changed = checkOut(cart);

    assertThat(states(changed)).containsExactly(CANCELLED, AWAITING_SHIPMENT);
    assertThat(engine.balances().find(user(changed)).orElseThrow().amount())
        .isEqualTo(Money.of(60_00));
    assertThat(myOrders().text()).doesNotContain("ancelled");
  }

  @Test
  void changeThatPointsCannotPayKeepsPaidOrder() {
    logIn();
    OrderId paid = checkOut(add(lastMug));
    act(paid, "points");
    act(paid, "change");
    Tab cart = add(product("Clock", 90_00, 1));
    assertThat(browser.checkOut(cart, EMAIL, ADDRESS).text())
        .contains("Nothing was changed. You do not have enough points.");
    assertThat(states(paid)).containsExactly(AWAITING_SHIPMENT);
  }

  @Test
  void addressChangesUntilShipment() {
    OrderId order = checkOut(add(plate));
    payByCard(order);
    String path = "/store/orders/" + order + "/address";
    browser.post(path, Map.of("address", "21 Mill Road", "email", "other@example.org"));
    assertThat(myOrders().text())
        .contains("To ada@example.org: Order " + order + " now goes to 21 Mill Road.", "Cancel")
        .doesNotContain("Change items");
    assertThat(browser.post(path, Map.of("address", " ")).text()).contains("A field is empty");

    engine.orders().ship(order).orElseThrow();
    assertThat(browser.post(path, Map.of("address", "Too late")).text())
        .contains("can no longer be changed", "21 Mill Road")
        .doesNotContain("Cancel", "Too late");
    assertThat(act(order, "cancel").text()).contains("can no longer be cancelled");
  }

  @Test
  void cancellationSendsMail() {
    OrderId order = checkOut(add(plate));
    act(order, "cancel");
    act(order, "cancel");
    assertThat(myOrders().text()).containsOnlyOnce("Order " + order + " is cancelled.");
  }

  @Test
  void olderOrdersStayReachableAfterManyReplacements() {
    OrderId earlier = checkOut(add(lastMug));
    payByCard(earlier);
    for (int i = 0; i <= Checkout.MAX_REPLACEMENTS; i++) {
      checkOut(add(plate));
    }
    assertThat(add(plate).text()).contains("Pay or cancel your unpaid order");
    Matcher older = Pattern.compile("/store/orders\\?from=[^\"]+").matcher(myOrders().html());
    assertThat(older.find()).isTrue();
    assertThat(browser.get(older.group()).text()).contains("Order " + earlier + " $34.00");
  }

  @Test
  void otherSessionsCannotUseOrder() {
    OrderId order = checkOut(add(plate));
    HttpBrowser other = newBrowser();
    other.post("/store/login", Map.of("name", "Grace"));
    for (String action : List.of("card", "address", "change", "points")) {
      String path = "/store/orders/" + order + "/" + action;
      assertThat(other.status(path, Map.of("card", "4242", "address", "Elsewhere"))).isEqualTo(404);
    }
    other.post("/store/orders/" + order + "/cancel", Map.of());
    assertThat(states(order)).containsExactly(AWAITING_PAYMENT);
  }

  @Test
  void usersTextStaysText() {
    String text = "\"></textarea><i>${1}[[${2}]]";
    add(product(text, 1_00, 1));
    add(shop.getBean(CatalogInitializer.class).namePlate());
    browser.post("/store/cart/engraving", Map.of("text", text));
    Tab unknownCode = enter(text);
    Tab payment = browser.checkOut(unknownCode, text, text);
    Tab cart = browser.get("/store");
    payByCard(payment.order());
    for (Tab tab : List.of(unknownCode, payment, cart, myOrders())) {
      assertThat(tab.html()).doesNotContain("<i>");
      assertThat(tab.text()).contains(text);
    }
  }

  @Test
  void sessionSurvivesSerialization() throws Exception {
    var visit = new Visit();
    visit.identify(UserId.of(1), /* isLoggedIn= */ true);
    visit.update(cart -> cart.plus(plate, 2).withCode(CouponId.of(3)).withOrder(OrderId.of(4)));
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(visit);
    }
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      assertThat(((Visit) in.readObject()).cart()).isEqualTo(visit.cart());
    }
  }

  private static HttpBrowser newBrowser() {
    return new HttpBrowser(
        "http://localhost:" + shop.getEnvironment().getProperty("local.server.port"));
  }

  private static ProductOptionId product(String name, long price, long stock) {
    NewProduct product = NewProduct.named(name, Money.of(price), stock);
    return engine.catalog().add(product).orElseThrow().onlyOption().id();
  }

  /** Creates a code for 10% off, and at most $3.00, that only one customer can use. */
  private static String singleUseCode() {
    String code = UUID.randomUUID().toString();
    engine
        .coupons()
        .create(NewCoupon.percent(10, 1).atMost(Money.of(3_00)).externalId(code))
        .orElseThrow();
    return code;
  }

  private static UserId user(OrderId order) {
    return engine.orders().find(order).orElseThrow().userId();
  }

  /** Returns the states of all orders of an order's user, oldest first. */
  private static List<OrderState> states(OrderId order) {
    OrderQuery own = OrderQuery.all().ofUser(user(order));
    return engine.orders().page(own, PageRequest.oldestFirst(50)).map(Order::state).items();
  }

  private Tab add(ProductOptionId option) {
    return browser.post("/store/cart/items", Map.of("option", option));
  }

  private Tab enter(String code) {
    return browser.post("/store/cart/code", Map.of("code", code));
  }

  private Tab logIn() {
    return browser.post("/store/login", Map.of("name", "Ada " + plate));
  }

  private OrderId checkOut(Tab cart) {
    return browser.checkOut(cart, EMAIL, ADDRESS).order();
  }

  private Tab payByCard(OrderId order) {
    return browser.post("/store/orders/" + order + "/card", Map.of("card", "4242"));
  }

  private Tab act(OrderId order, String action) {
    return browser.post("/store/orders/" + order + "/" + action, Map.of());
  }

  /** Delivers the waiting events, so that the page shows their mails. */
  private Tab myOrders() {
    assertThat(engine.maintenance().runOnce(MaintenanceTask.EVENTS).failures()).isEmpty();
    return browser.get("/store/orders");
  }
}
