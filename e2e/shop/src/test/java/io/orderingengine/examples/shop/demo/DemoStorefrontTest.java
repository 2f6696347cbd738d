package io.orderingengine.examples.shop.demo;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.HttpBrowser;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.examples.shop.ShopApplication;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Tests the demo's storefront as a script uses it: without CSRF tokens. */
final class DemoStorefrontTest {
  private static final Map<String, String> CONTACT =
      Map.of(
          "email",
          "ada@example.org",
          "name",
          "Ada",
          "street",
          "12 Mill Road",
          "postcode",
          "97201",
          "city",
          "Portland",
          "country",
          "US");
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
            "--demo.orders=false",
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
  void visitorsCartSurvivesLoginAndBecomesOrderWithAddress() {
    add(lastMug);
    assertThat(enter("WELCOME").text())
        .contains("Code WELCOME Remove −$5.00", "Delivery $4.00", "Tax $2.32", "Total $31.32");
    Tab checkout = logIn();
    assertThat(checkout.text()).contains("Total $31.32").doesNotContain("Log in");
    assertThat(browser.checkOut(checkout, with("city", " ")).text()).contains("Fill in this field");

    OrderId order = order(browser.checkOut(checkout, CONTACT));
    assertThat(payByCard(order).text()).contains("Thank you!");
    assertThat(engine.orders().metadata(order))
        .isEqualTo(with("email", "ada-" + plate + "@example.org"));
    assertThat(browser.get("/store/checkout").text()).contains("Nothing yet.");
  }

  @Test
  void productsAreSearchedSortedAndPaged() {
    for (int i = 1; i <= 9; i++) {
      product("Café cup " + i, 20_00 - i, 1);
    }
    Tab first = browser.get("/store?q=CAFE+cup&sort=LOWEST_PRICE");
    assertThat(first.text())
        .containsSubsequence("cup 9", "cup 2", "Page 1 of 2", "Next")
        .doesNotContain("cup 1", "Previous");
    assertThat(first.html()).contains("\"/store?q=CAFE%20cup&amp;sort=LOWEST_PRICE&amp;page=2\"");
    assertThat(browser.get("/store?q=%25").text()).contains("No products found.");
    assertThat(browser.get("/store?page=0").text()).contains("Page 1 of");
    assertThat(browser.get("/store?q=" + "x".repeat(300)).text()).contains("No products found.");
    assertThat(browser.get("/store?q=CAFE+cup&sort=HIGHEST_PRICE").text())
        .containsSubsequence("cup 1", "cup 8", "Page 1 of 2");
  }

  @Test
  void schoolCodeDiscountsOnlyItsProducts() {
    add(plate);
    assertThat(enter("SCHOOL").text()).contains("Your code is for other products.");
    var pencils = engine.catalog().findOptionByExternalId("PENCILS-SET-OF-6").orElseThrow();
    assertThat(add(pencils.id()).text()).contains("Code SCHOOL Remove −$1.00", "Total $18.24");
  }

  @Test
  void receiptAndCreditNotesShowBothRates() {
    add(plate);
    OrderId order =
        buy(engine.catalog().findOptionByExternalId("PENCILS-SET-OF-6").orElseThrow().id());
    assertThat(payByCard(order).text())
        .contains(
            "Plate 8% $9.00",
            "set of 6 5% $5.00",
            "Delivery 8% $4.00 Tax $1.29 Total $19.29",
            "5% $5.00 $0.25 $5.25 8% $13.00 $1.04 $14.04");

    engine
        .orders()
        .grantRefund(
            order,
            NewRefund.empty().item(ReturnedItem.toStock(plate, 1).keep(Money.of(1_08))),
            UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(act(order, "cancel").text())
        .containsSubsequence(
            "Credit note 1",
            "Removed: 1 × Plate 8% $9.72 Amount kept −$1.08 Total $8.64 Includes $0.64 tax.",
            "Gross 8% $8.00 $0.64 $8.64 Credit note 2",
            "set of 6 5% $5.25 Delivery 8% $4.32 Adjustment $1.08 Total $10.65",
            "5% $5.00 $0.25 $5.25 8% $5.00 $0.40 $5.40");
  }

  @Test
  void creditNotesNameReductionAndItsLaterDeduction() {
    OrderId order = buy(plate);
    payByCard(order);
    NewRefund refund = NewRefund.empty().addReduction(plate, Money.of(2_16)).remainingFee();
    engine.orders().grantRefund(order, refund, "scratch").orElseThrow();

    assertThat(act(order, "cancel").text())
        .containsSubsequence(
            "Price reduction: Plate 8% $2.16 Delivery 8% $4.32 Total $6.48 Includes $0.48 tax.",
            "Cancelled: 1 × Plate 8% $9.72 Earlier price reduction −$2.16 Total $7.56");
  }

  @Test
  void pagesShowCurrentSizeAndTrackingNumbersOfValidParcels() {
    ProductOptionId medium =
        engine.catalog().findOptionByExternalId("HARBOR-T-SHIRT-M").orElseThrow().id();
    ProductOptionId small =
        engine.catalog().findOptionByExternalId("HARBOR-T-SHIRT-S").orElseThrow().id();
    OrderId order = buy(small);
    String price = payByCard(order).text().replaceFirst(".*T-shirt, S (8% \\S+).*", "$1");
    engine.orders().voidShipment(order, ship(order, "VOIDED")).orElseThrow();
    ship(order, "1Z-FIRST");
    engine
        .orders()
        .exchange(order, ReturnedItem.toStock(small, 1), medium, order + "/size")
        .orElseThrow();
    ship(order, "1Z-SECOND");

    assertThat(browser.get("/store/orders/" + order).text())
        .containsSubsequence("T-shirt, M " + price, "Parcel 1", "1Z-FIRST", "Parcel 2", "1Z-SECOND")
        .containsOnlyOnce("T-shirt, S")
        .doesNotContain("VOIDED", "Credit note");
    assertThat(myOrders().text())
        .contains("T-shirt, M Exchanged: 1 × Acme Harbor T-shirt, S for")
        .containsOnlyOnce("T-shirt, S");
  }

  private long ship(OrderId order, String trackingNumber) {
    NewShipment parcel = NewShipment.ofRest().reference(trackingNumber);
    return engine.orders().ship(order, parcel, trackingNumber).orElseThrow().id();
  }

  @Test
  void receiptAddsUpWithIncludedTaxAndWithoutRates() {
    logIn();
    UserId user = engine.orders().find(buy(plate)).orElseThrow().userId();
    Checkout cart = Checkout.by(user).item(plate, 1).addFee(Money.of(2_00));
    OrderId included =
        engine.orders().checkout(cart.tax(TaxRates.percentIncluded(10))).orElseThrow().id();
    OrderId charged =
        engine.orders().checkout(cart.addCharge(plate, Money.of(72))).orElseThrow().id();

    assertThat(act(included, "cancel").text())
        .contains("Delivery 10% $2.00 Total $11.00 Included tax $1.00", "Includes $1.00 tax.");
    assertThat(act(charged, "cancel").text())
        .contains("Delivery $2.00 Tax $0.72 Total $11.72", "Includes $0.72 tax.")
        .doesNotContain("Tax rate");
  }

  @Test
  void doubleClickPlacesAndPaysOneOrder() {
    add(lastMug);
    Tab checkout = browser.get("/store/checkout");
    var click = CompletableFuture.supplyAsync(() -> order(browser.checkOut(checkout, CONTACT)));
    OrderId order = order(browser.checkOut(checkout, CONTACT));
    assertThat(click.join()).isEqualTo(order);

    var payment = CompletableFuture.supplyAsync(() -> payByCard(order));
    assertThat(List.of(payByCard(order), payment.join()))
        .allMatch(tab -> tab.text().contains("Thank you!"));
    assertThat(engine.payments().history(order)).hasSize(1);
  }

  @Test
  void addressFormChangesOnlyAddressAndOnlyUntilShipment() {
    OrderId order = buy(plate);
    payByCard(order);
    String path = "/store/orders/" + order + "/address";
    Map<String, String> form = with("street", "21 Mill Road");
    form.put("email", "other@example.org");
    browser.post(path, form);
    assertThat(myOrders().text())
        .contains("To ada@example.org: Order " + order + " now goes to Ada, 21 Mill Road");

    engine.orders().ship(order).orElseThrow();
    assertThat(browser.post(path, with("street", "Too late")).text())
        .contains("can no longer be changed", "21 Mill Road")
        .doesNotContain("Cancel", "Too late");
    assertThat(act(order, "cancel").text()).contains("can no longer be cancelled");
  }

  @Test
  void mailsPromiseDeliveryOnlyWhileOrderIsNotOnHold() {
    OrderId order = buy(plate);
    engine.orders().hold(order, "review").orElseThrow();
    assertThat(myOrders().text()).doesNotContain("on hold");
    payByCard(order);
    assertThat(myOrders().text())
        .contains("Order " + order + " is paid, and on hold for now.")
        .doesNotContain("We will send it");

    engine.orders().releaseHold(order, "review").orElseThrow();
    assertThat(myOrders().text()).contains("is no longer on hold. We will send it to Ada");

    engine.orders().hold(order, "address").orElseThrow();
    assertThat(myOrders().text()).contains("Order " + order + " is on hold for now.");
  }

  @Test
  void cancellationSendsMail() {
    OrderId order = buy(plate);
    act(order, "cancel");
    act(order, "cancel");
    assertThat(myOrders().text()).containsOnlyOnce("Order " + order + " is cancelled.");
  }

  @Test
  void otherSessionsCannotUseOrder() {
    OrderId order = buy(plate);
    HttpBrowser other = newBrowser();
    other.post("/store/login", Map.of("name", "Grace"));
    String path = "/store/orders/" + order + "/card";
    assertThat(other.post(path, Map.of("card", "4242")).status()).isEqualTo(404);
    assertThat(engine.orders().find(order).orElseThrow().state()).isEqualTo(AWAITING_PAYMENT);
  }

  @Test
  void consoleOpensOnlyForStaffWithGeneratedPassword() {
    assertThat(browser.get("/ordering-engine/orders.csv").path()).isEqualTo("/store/login");
    for (String password : List.of("", "staff")) {
      assertThat(browser.post("/store/login", Map.of("name", "staff", "password", password)).text())
          .contains("also enter the printed password");
    }
    logIn();
    assertThat(browser.get("/ordering-engine/orders.csv").status()).isEqualTo(403);
    assertThat(staff().get("/ordering-engine/orders").text()).contains("Signed in as staff");
  }

  @Test
  void browserStillNeedsCsrfToken() {
    Tab refused = HttpBrowser.of(address()).postOnly("/store/login", Map.of("name", "Ada"));
    assertThat(refused.status()).isEqualTo(403);
  }

  @Test
  void crowdHasLimit() {
    assertThat(browser.post("/api/shop/crowd", Map.of("shoppers", 10_001)).status()).isEqualTo(400);
  }

  @Test
  void closerFindsChargeWhoseWebhookWasLost() {
    OrderId order = buy(plate);
    String page = act(order, "pay").path();
    String payment = page.substring(page.lastIndexOf('/') + 1);
    shop.getBean(DemoPayments.class).provider().submit(payment, FakeProvider.SILENT_CARD);

    engine.orders().changeDeadline(order, Instant.now().plusMillis(200)).orElseThrow();

    await()
        .untilAsserted(
            () -> {
              assertThat(engine.maintenance().runOnce(MaintenanceTask.EXPIRY).failures()).isEmpty();
              assertThat(engine.orders().find(order).orElseThrow().state())
                  .isEqualTo(AWAITING_SHIPMENT);
            });
    act(order, "cancel");
    assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()).isEmpty();
    assertThat(engine.orders().find(order).orElseThrow().heldFromProviders()).isEqualTo(Money.ZERO);
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
  }

  @Test
  void engravingIsPricedPerLetterAndPrintedOnSlip() {
    add(shop.getBean(CatalogInitializer.class).namePlate());
    browser.post("/store/cart/engraving", Map.of("text", "Ada Bacon"));
    Tab otherText = browser.get("/store/checkout");
    browser.post("/store/cart/engraving", Map.of("text", "Ada Byron"));
    assertThat(browser.post("/store/cart/engraving", Map.of("text", "x".repeat(31))).text())
        .contains("at most 30 characters");

    Tab checkout = browser.checkOut(otherText, CONTACT);
    assertThat(checkout.text()).contains("out of date", "$14.00 Engraving: Ada Byron");
    payByCard(order(browser.checkOut(checkout, CONTACT)));

    assertThat(staff().get("/ordering-engine/packing-slips").text())
        .contains("Portland US Engraving: Ada Byron");
  }

  @Test
  void usersTextStaysText() {
    String text = "\"></textarea><i>${1}[[${2}]]";
    ProductOptionId odd = product(text, 1_00, 1);
    add(odd);
    add(shop.getBean(CatalogInitializer.class).namePlate());
    browser.post("/store/cart/engraving", Map.of("text", text));
    Tab cart = enter(text);
    Tab checkout = browser.get("/store/checkout");
    Tab payment = browser.checkOut(checkout, with("street", text));
    payByCard(order(payment));
    for (Tab tab : List.of(browser.get(productPage(odd)), cart, checkout, payment, myOrders())) {
      assertThat(tab.html()).doesNotContain("<i>");
      assertThat(tab.text()).contains(text);
    }
  }

  @Test
  void statementsPerPageDoNotGrowWithProductsLinesOrOrders() {
    logIn();
    Map<String, Long> few = statementsPerPage("Few", 1);
    browser.post("/store/login", Map.of("name", "Another " + plate)); // who can use the code again
    for (int i = 0; i < 11; i++) {
      payByCard(buy(plate));
    }
    Map<String, Long> many = statementsPerPage("Many", 12);

    System.out.println("Statements per page: " + many);
    many.forEach((page, count) -> assertThat(count).as(page).isBetween(1L, few.get(page)));
    Matcher older =
        Pattern.compile("/store/orders\\?cancelled=false&amp;from=[^\"]+")
            .matcher(myOrders().html());
    assertThat(older.find()).isTrue();
    assertThat(browser.get(older.group().replace("&amp;", "&")).text()).contains("1 × Plate");
  }

  /** Buys new products in one order, cancels it, and measures each page on the way. */
  private Map<String, Long> statementsPerPage(String name, int products) {
    List<ProductOptionId> options =
        IntStream.range(0, products).mapToObj(i -> product(name + i, 20_00, 5)).toList();
    options.forEach(this::add);
    enter("WELCOME");
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("products", statements("/store?q=" + name));
    counts.put("product", statements(productPage(options.get(0))));
    counts.put("cart", statements("/store/cart"));
    counts.put("checkout", statements("/store/checkout"));
    OrderId order = order(browser.checkOut(browser.get("/store/checkout"), CONTACT));
    counts.put("payment", statements("/store/orders/" + order));
    counts.put("cart after Back", statements("/store/cart"));
    payByCard(order);
    counts.put("my orders", statements("/store/orders"));
    act(order, "cancel");
    counts.put("credit note", statements("/store/orders/" + order));
    counts.put("cancelled orders", statements("/store/orders?cancelled=true"));
    return counts;
  }

  /** Returns the number of statements that H2 runs for a page, without session settings. */
  private long statements(String path) {
    JdbcClient database = shop.getBean(JdbcClient.class);
    database.sql("SET QUERY_STATISTICS TRUE").update();
    browser.get(path);
    long count =
        database
            .sql(
                """
                SELECT COALESCE(SUM(execution_count), 0) FROM information_schema.query_statistics
                WHERE NOT REGEXP_LIKE(sql_statement, '^(SET |CALL LOCK_TIMEOUT|COMMIT|ROLLBACK)')
                """)
            .query(Long.class)
            .single();
    database.sql("SET QUERY_STATISTICS FALSE").update();
    return count;
  }

  private static HttpBrowser newBrowser() {
    return HttpBrowser.script(address());
  }

  private static HttpBrowser staff() {
    HttpBrowser staff = newBrowser();
    String password = shop.getBean(DemoLogin.class).staffPassword();
    staff.post("/store/login", Map.of("name", "staff", "password", password));
    return staff;
  }

  private static String address() {
    return "http://localhost:" + shop.getEnvironment().getProperty("local.server.port");
  }

  private static ProductOptionId product(String name, long price, long stock) {
    NewProduct product = NewProduct.named(name, Money.of(price), stock);
    return engine.catalog().add(product).orElseThrow().onlyOption().id();
  }

  private static String productPage(ProductOptionId option) {
    return "/store/products/" + engine.catalog().findOption(option).orElseThrow().productId();
  }

  private static Map<String, String> with(String field, String value) {
    Map<String, String> form = new HashMap<>(CONTACT);
    form.put(field, value);
    return form;
  }

  private static OrderId order(Tab tab) {
    return OrderId.of(tab.order());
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

  private OrderId buy(ProductOptionId option) {
    add(option);
    return order(browser.checkOut(browser.get("/store/checkout"), CONTACT));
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
