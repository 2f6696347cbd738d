package com.example.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.orderingengine.examples.shop.HttpBrowser;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.stripe.MockStripe;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a copy of the example shop as its README says, and sells through the Stripe mock. */
final class ShopCopyTest {
  private static final Map<String, String> CONTACT =
      Map.of(
          "email", "ada@example.org",
          "name", "Ada",
          "street", "12 Mill Road",
          "postcode", "97201",
          "city", "Portland",
          "country", "US");
  private static final MockStripe STRIPE = new MockStripe();
  private static ShopCopy copy;
  private static String address;

  private final HttpBrowser browser = HttpBrowser.of(address);

  @BeforeAll
  static void buildAndStart(@TempDir Path folder) throws Exception {
    copy = new ShopCopy(folder);
    Path products = folder.resolve("src/main/resources/shop.yml");
    Files.writeString(products, Files.readString(products).replaceAll("(?m)^#  ", "  "));
    checkShopWithoutSettings();

    String readme = Files.readString(folder.resolve("README.md"));
    String settings =
        first("(?s)```properties\n(.*?)```", readme)
            .replace("sk_test_...", MockStripe.API_KEY)
            .replace("whsec_...", MockStripe.SECRET)
            .replaceFirst("staff-password=.*", "staff-password=secret");
    Files.createDirectory(folder.resolve("config"));
    Files.writeString(
        folder.resolve("config/application.properties"),
        settings + "ordering-engine.stripe.api-base=" + STRIPE.url());

    // The sequences have run already, in e2e/shop.
    assertThat(copy.run(ShopCopy.maven("package", "-Dcheckout.steps=2")))
        .containsPattern("Tests run: \\d\\d, Failures: 0, Errors: 0, Skipped: 0\n");
    assertThat(STRIPE.all("checkout.session", "id")).as("calls of the copy's tests").isEmpty();
    String java = System.getProperty("java.home") + "/bin/java";
    address = copy.serve(List.of(java, "-jar", "target/shop.jar"));
  }

  private static void checkShopWithoutSettings() throws IOException {
    HttpBrowser browser = HttpBrowser.of(copy.serve(ShopCopy.maven("spring-boot:run")));
    assertThat(act(browser, order(browser), "pay").text()).contains("is not available");
    for (String password : List.of("", "staff")) {
      assertThat(logIn(browser, "staff", password).text()).contains("is wrong");
    }
    copy.close();
  }

  @AfterAll
  static void stop() {
    STRIPE.close();
    copy.close();
  }

  @Test
  void guestPaysCancelsAndIsRefunded() throws Exception {
    long order = order(browser);
    String page = act(browser, order, "pay").path();
    assertThat(page).startsWith(STRIPE.url());
    assertThat(act(browser, order, "pay").path()).as("a second click").isEqualTo(page);

    String payment = STRIPE.complete(page, "succeeded");
    assertThat(webhook(payment, "a stranger's secret")).isEqualTo(400);
    assertThat(browser.get("/store/orders").text()).contains("Awaiting payment");
    assertThat(webhook(payment, MockStripe.SECRET)).isEqualTo(200);
    assertThat(browser.get("/store/orders").text()).contains("Awaiting shipment");

    assertThat(act(browser, order, "cancel").text()).contains("Refund $17.28");
    await().atMost(Duration.ofMinutes(3)).until(() -> !STRIPE.all("refund", "id").isEmpty());
    assertThat(STRIPE.all("refund", "payment_intent")).containsExactly(payment);
    assertThat(STRIPE.all("refund", "amount")).containsExactly(17_28L);
  }

  @Test
  void paymentWhoseWebhookIsLostIsFound() {
    long order = order(browser);
    STRIPE.complete(act(browser, order, "pay").path(), "succeeded");

    assertThat(browser.get("/store/orders/" + order).text()).contains("This order is confirmed.");
    assertThat(browser.get("/store/cart").text()).contains("Nothing yet.");
  }

  @Test
  void secondPurchaseLeavesBankDebitAlone() throws Exception {
    long first = order(browser);
    String debit = STRIPE.complete(act(browser, first, "pay").path(), "processing");

    assertThat(browser.get("/store/orders/" + order(browser)).text()).contains("1 × Mug");
    assertThat(browser.get("/store/orders/" + first).text()).contains("payment is under way");

    STRIPE.set(debit, "status", "succeeded");
    STRIPE.set(debit, "amount_received", 17_28);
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

  /** Follows the pages from the home page to an unpaid order of one mug. */
  private static long order(HttpBrowser browser) {
    Tab product = browser.get(first("href=\"(/store/products/\\d+)", browser.get("/").html()));
    String option = first("name=\"option\"[^>]* value=\"(\\d+)", product.html());
    browser.post("/store/cart/items", Map.of("option", option));
    return browser.checkOut(browser.get("/store/checkout"), CONTACT).order();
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
