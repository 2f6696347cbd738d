package com.example.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.orderingengine.examples.shop.HttpBrowser;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.stripe.MockStripe;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes and builds a copy of the example shop as its README says, and sells through the Stripe
 * mock.
 */
final class ShopCopyTest {
  private static final Map<String, String> CONTACT =
      Map.of(
          "email", "ada@example.org",
          "name", "Ada",
          "street", "12 Mill Road",
          "postcode", "97201",
          "city", "Portland",
          "country", "Germany");
  private static final MockStripe STRIPE = new MockStripe();
  private static ShopCopy copy;
  private static String address;
  private static EmbeddedPostgres database;
  private static HttpBrowser returningVisitor;

  private final HttpBrowser browser = HttpBrowser.of(address);

  @BeforeAll
  static void buildAndStart(@TempDir Path folder) throws Exception {
    copy = new ShopCopy(folder);
    database =
        EmbeddedPostgres.builder()
            .setOverrideWorkingDirectory(Path.of("target", "postgresql").toAbsolutePath().toFile())
            .start();
    Path secrets =
        Files.createDirectory(folder.resolve("config")).resolve("application.properties");
    Files.writeString(
        secrets,
        "spring.profiles.active=postgresql\nspring.datasource.url="
            + database.getJdbcUrl("postgres", "postgres")
            + "\n");
    var owner = new Owner(folder);
    owner.fillInShopFile();
    checkShopWithoutSettings();
    owner.changeEverythingElse();

    String readme = Files.readString(folder.resolve("README.md"));
    String settings =
        first("(?s)```properties\n(.*?)```", readme)
            .replace("sk_test_...", MockStripe.API_KEY)
            .replace("whsec_...", MockStripe.SECRET)
            .replaceFirst("staff-password=.*", "staff-password=secret");
    Files.writeString(
        secrets,
        settings + "ordering-engine.stripe.api-base=" + STRIPE.url(),
        StandardOpenOption.APPEND);

    // The sequences have run already, in e2e/shop.
    assertThat(copy.run(ShopCopy.maven("clean", "package", "-Dcheckout.steps=2")))
        .containsPattern("Tests run: \\d{2,}, Failures: 0, Errors: 0, Skipped: 0\n");
    assertThat(STRIPE.all("checkout.session", "id")).as("calls of the copy's tests").isEmpty();
    String java = System.getProperty("java.home") + "/bin/java";
    address = copy.serve(List.of(java, "-jar", "target/shop.jar"));
  }

  private static void checkShopWithoutSettings() throws IOException {
    HttpBrowser browser = HttpBrowser.of(copy.serve(ShopCopy.maven("spring-boot:run")));
    assertThat(act(browser, order(browser), "pay").text())
        .contains("is not available", "Tax €3.21 Total €20.11");
    returningVisitor = browser;
    for (String password : List.of("", "staff")) {
      assertThat(logIn(browser, "staff", password).text()).contains("is wrong");
    }
    assertThat(browser.get("/ordering-engine/orders.csv").path()).isEqualTo("/store/login");
    assertThat(copy.shopLog()).as("a generated login").doesNotContainIgnoringCase("password");
    copy.close();
  }

  @AfterAll
  static void stop() throws IOException {
    STRIPE.close();
    copy.close();
    database.close();
  }

  @Test
  void returningVisitorSeesChangesAndRowsThatAddUp() {
    assertThat(returningVisitor.get("/store/cart").text())
        .contains("Spring sale", "Green Leaf Tea", "Nothing yet.");
    assertThat(add(returningVisitor, "mugs").text())
        .contains("Mug with lid", "Red 00123", "Prices include tax.");
    add(returningVisitor, "teapot");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> // the runner may not have created the code yet
            assertThat(returningVisitor.post("/store/cart/code", Map.of("code", "spring")).text())
                    .contains(
                        "Items €40.00 Code SPRING Remove −€3.50 Discount −€5.00 Delivery €4.90 Total €36.40 Included tax €5.81"));
    assertThat(returningVisitor.checkOut(returningVisitor.get("/store/checkout"), CONTACT).text())
        .contains("Fragile Discount −€8.50 Delivery 19% €4.90 Total €36.40 Included tax €5.81");
  }

  @Test
  void guestPaysCancelsAndIsRefunded() throws Exception {
    long order = order(browser);
    String page = act(browser, order, "pay").path();
    assertThat(page).startsWith(STRIPE.url());
    assertThat(act(browser, order, "pay").path()).as("a second click").isEqualTo(page);

    assertThat(STRIPE.all("checkout.session", "customer_email")).containsOnly("ada@example.org");
    String payment = STRIPE.complete(page, "succeeded");
    assertThat(webhook(payment, "a stranger's secret")).isEqualTo(400);
    assertThat(browser.get("/store/orders").text()).contains("Awaiting payment");
    assertThat(webhook(payment, MockStripe.SECRET)).isEqualTo(200);
    assertThat(browser.get("/store/orders").text()).contains("Awaiting shipment");

    assertThat(act(browser, order, "cancel").text())
        .contains("To your card or bank account €11.90");
    await().atMost(Duration.ofMinutes(3)).until(() -> !STRIPE.all("refund", "id").isEmpty());
    assertThat(STRIPE.all("refund", "payment_intent")).containsExactly(payment);
    assertThat(STRIPE.all("refund", "amount")).containsExactly(11_90L);
    await().atMost(Duration.ofMinutes(1)).until(() -> copy.shopLog().contains("Mail: ORDER_PAID"));
  }

  @Test
  void paymentWhoseWebhookIsLostIsFound() {
    long order = order(browser);
    STRIPE.complete(act(browser, order, "pay").path(), "succeeded");

    assertThat(browser.get("/store/orders/" + order).text()).contains("This order is confirmed.");
    assertThat(browser.get("/store/cart").text()).contains("Nothing yet.");
  }

  @Test
  void customerPaysOnlyTheDifferenceOfAnEdit() {
    long order = order(browser);
    STRIPE.complete(act(browser, order, "pay").path(), "succeeded");
    assertThat(browser.get("/store/orders/" + order).text()).contains("This order is confirmed.");
    HttpBrowser staff = HttpBrowser.of(address);
    logIn(staff, "staff", "secret");
    staff.post("/ordering-engine/act", Map.of("do", "edit", "id", order, "fee", "3.00"));
    assertThat(browser.get("/store/orders/" + order).text()).contains("Pay €3.00");

    String payment = STRIPE.complete(act(browser, order, "pay").path(), "succeeded");

    assertThat(STRIPE.get(payment, "amount")).isEqualTo(3_00L);
    assertThat(browser.get("/store/orders/" + order).text())
        .contains("This order is confirmed.", "Received €14.90");
  }

  @Test
  void secondPurchaseLeavesBankDebitAlone() throws Exception {
    long first = order(browser);
    String debit = STRIPE.complete(act(browser, first, "pay").path(), "processing");

    assertThat(browser.get("/store/orders/" + order(browser)).text()).contains("1 × Mug");
    assertThat(browser.get("/store/orders/" + first).text()).contains("payment is under way");

    STRIPE.set(debit, "status", "succeeded");
    STRIPE.set(debit, "amount_received", 11_90);
    assertThat(webhook(debit, MockStripe.SECRET)).isEqualTo(200);
    assertThat(browser.get("/store/orders/" + first).text()).contains("This order is confirmed.");
  }

  @Test
  void strangersStayOutOfOrdersAndConsole() {
    long order = order(browser);
    HttpBrowser stranger = HttpBrowser.of(address);
    assertThat(logIn(stranger, "Ada", "").text()).contains("is wrong");
    assertThat(stranger.get("/ordering-engine").path()).isEqualTo("/store/login");
    stranger.post(
        "/store/sign-up",
        Map.of("name", "Eve", "email", "eve@example.org", "password", "8 or more"));
    assertThat(logIn(stranger, "eve@example.org", "8 or more").text()).contains("Logged in as Eve");

    assertThat(stranger.get("/ordering-engine").status()).isEqualTo(403);
    assertThat(stranger.get("/store/orders/" + order).status()).isEqualTo(404);
    assertThat(act(stranger, order, "cancel").status()).isEqualTo(404);
    assertThat(stranger.get("/api/shop").status()).isEqualTo(404);
    assertThat(act(browser, order, "card").status()).as("the demo's card").isEqualTo(404);
    String cancel = "/store/orders/" + order + "/cancel";
    assertThat(browser.postOnly(cancel, Map.of()).status()).as("no CSRF token").isEqualTo(403);

    HttpBrowser staff = HttpBrowser.of(address);
    assertThat(logIn(staff, "staff", "secret").path()).startsWith("/ordering-engine");
    assertThat(staff.get("/ordering-engine/orders").text()).contains(Long.toString(order));
    assertThat(browser.get("/store/orders").text()).contains("Awaiting payment");
  }

  /** Follows the pages from the search to an unpaid order of one mug. */
  private static long order(HttpBrowser browser) {
    add(browser, "mug");
    return browser.checkOut(browser.get("/store/checkout"), CONTACT).order();
  }

  /** Adds the first option that a search finds to the cart, and returns its product's page. */
  private static Tab add(HttpBrowser browser, String search) {
    Tab product =
        browser.get(
            first("href=\"(/store/products/\\d+)", browser.get("/store?q=" + search).html()));
    String option = first("name=\"option\"[^>]* value=\"(\\d+)", product.html());
    browser.post("/store/cart/items", Map.of("option", option));
    return product;
  }

  private static Tab act(HttpBrowser browser, long order, String action) {
    return browser.post("/store/orders/" + order + "/" + action, Map.of());
  }

  private static Tab logIn(HttpBrowser browser, String name, String password) {
    return browser.post("/store/login", Map.of("name", name, "password", password));
  }

  private static int webhook(String payment, String secret) throws Exception {
    String event = MockStripe.event("payment_intent.succeeded", payment);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + "/stripe/webhook"))
            .header("Stripe-Signature", MockStripe.sign(event, secret, Instant.now()))
            .timeout(Duration.ofMinutes(1))
            .POST(HttpRequest.BodyPublishers.ofString(event))
            .build();
    return HttpClient.newHttpClient()
        .send(request, HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  private static String first(String pattern, String text) {
    assertThat(text).containsPattern(pattern);
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
