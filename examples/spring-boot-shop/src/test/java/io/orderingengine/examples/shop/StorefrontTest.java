package io.orderingengine.examples.shop;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Tests the storefront over HTTP, with its login and its sessions in the database. */
final class StorefrontTest extends StorefrontFixture {
  @Test
  void cartWithCodeSurvivesLoginAndIsPaidAtProvider() {
    engine.coupons().create(NewCoupon.percent(10, 5).externalId("TEST-SPRING")).orElseThrow();
    add(plate, 1);
    assertThat(browser.post("/store/cart/code", Map.of("code", " test-spring\u00a0")).text())
        .contains("Code TEST-SPRING Remove −$0.90", "Delivery $4.00", "Tax $0.97", "Total $13.07");
    Tab checkout = signUp(browser, email);
    assertThat(checkout.html()).contains("$13.07", "value=\"" + email);
    assertThat(browser.checkOut(checkout, with("city", " ")).text()).contains("Fill in this field");

    long order = browser.checkOut(checkout, contact).order();
    assertThat(act(order, "pay").path()).isEqualTo("https://provider.example/pay/" + order);
    webhook(order);

    assertThat(browser.get("/store/orders/" + order).text()).contains("This order is confirmed.");
    assertThat(engine.orders().metadata(OrderId.of(order))).isEqualTo(contact);
    assertThat(browser.get("/store/checkout").text()).contains("Nothing yet.");
  }

  @Test
  void codesThatCannotBeCombinedSaySoAndAreRemovedOneByOne() {
    List<CouponId> codes =
        Stream.of("A", "B")
            .map(name -> NewCoupon.of(Money.of(1_00), 9).externalId(name + plate))
            .map(coupon -> engine.coupons().create(coupon).orElseThrow().id())
            .toList();
    add(plate, 1);
    browser.post("/store/cart/code", Map.of("code", "A" + plate));

    assertThat(browser.post("/store/cart/code", Map.of("code", "B" + plate)).text())
        .contains("cannot be combined")
        .doesNotContain("Check out");
    assertThat(browser.post("/store/cart/without", Map.of("coupon", codes.get(0))).text())
        .contains("Code B" + plate + " Remove −$1.00", "Check out");
  }

  @Test
  void secondPurchaseLeavesOrderWhoseDebitIsUnderWay() {
    long first = buy(plate);
    act(first, "pay");
    assertThat(browser.get("/store/cart").text()).as("she has only looked").contains("Plate");
    shop.paymentsUnderWay.add(OrderId.of(first));

    long second = buy(lastMug);

    assertThat(find(first).state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(find(second).items()).extracting(OrderItem::optionId).containsExactly(lastMug);
    assertThat(browser.get("/store/orders/" + first).text())
        .contains("Your payment is under way")
        .doesNotContain("Pay $");
  }

  @Test
  void whileProviderIsDownOrderIsNotReplacedButCanBeCancelled() {
    long order = buy(plate);
    act(order, "pay");
    Tab checkout = browser.get("/store/checkout");
    shop.isProviderDown = true;
    try {
      assertThat(browser.checkOut(checkout, contact).text()).contains("is not available");
      assertThat(find(order).state()).isEqualTo(AWAITING_PAYMENT);
      assertThat(act(order, "pay").text()).contains("is not available", "Cancel order");
      assertThat(act(order, "cancel").text()).contains("Cancelled");
      assertThat(browser.get("/store/cart").text()).contains("Plate");
    } finally {
      shop.isProviderDown = false;
    }
  }

  @Test
  void staffFindGuestByNameAndEmail() {
    add(plate, 1);
    browser.checkOut(browser.get("/store/checkout"), with("name", "Hedy Kiesler")).order();

    HttpBrowser staff = shop.newBrowser();
    assertThat(logIn(staff, "staff", RunningShop.STAFF_PASSWORD).path())
        .startsWith("/ordering-engine");
    assertThat(staff.get("/ordering-engine/find?q=kiesler").text()).contains("Hedy Kiesler");
    assertThat(staff.get("/ordering-engine/find?q=" + email).text()).contains("Hedy Kiesler");
  }

  @Test
  void staffFindAndExportTheAddressThatGetsACustomersMails() {
    signUp(browser, email);
    add(plate, 1);
    Tab checkout = browser.get("/store/checkout");
    long order = browser.checkOut(checkout, with("email", "work-" + email)).order();
    String mailedTo = engine.orders().metadata(OrderId.of(order)).get("email");

    HttpBrowser staff = shop.newBrowser();
    logIn(staff, "staff", RunningShop.STAFF_PASSWORD);
    String found = staff.get("/ordering-engine/find?q=" + mailedTo).html();
    String exported = staff.get("/ordering-engine/orders.csv").html();

    assertSoftly(
        softly -> {
          softly.assertThat(found).as("the search").contains(String.valueOf(order), "Ada");
          softly.assertThat(exported).as("the export").contains('"' + mailedTo + '"');
          softly.assertThat(checkout.html()).as("the form").contains(email + "\" readonly");
        });
  }

  @Test
  void heldOrderSaysSoWithoutItsReasonAndCanBeCorrected() {
    add(plate, 1);
    long order = buy(plate);
    OrderId id = OrderId.of(order);
    engine.orders().withReason("stolen card?").hold(id, "fraud-review").orElseThrow();
    webhook(order);

    Tab page = browser.post("/store/orders/" + order + "/address", with("street", "1 Dock Lane"));
    assertThat(page.text()).contains("It is on hold for now", "1 Dock Lane", "Cancel order");
    assertThat(page.html()).doesNotContain("is confirmed", "fraud", "stolen");
    assertThat(browser.get("/store/orders").text()).contains("Order " + order, "On hold");

    engine.orders().ship(id, NewShipment.of(plate, 1).alreadyLeft(), id + "/1").orElseThrow();
    assertThat(browser.get(page.path()).text()).contains("A part of this order has shipped.");

    engine.orders().releaseHold(id, "fraud-review").orElseThrow();
    assertThat(browser.get(page.path()).text()).contains("is confirmed").doesNotContain("on hold");
  }

  @Test
  void guestsOrderStaysInMyOrdersAndOnOtherDevices() {
    long order = buy(plate);
    webhook(order);

    assertThat(signUp(browser, email).text()).contains("Order " + order);

    HttpBrowser phone = shop.newBrowser();
    assertThat(logIn(phone, email.toUpperCase(Locale.ROOT), PASSWORD).text())
        .contains("Order " + order);
    assertThat(phone.post("/store/orders/" + order + "/cancel", Map.of()).text())
        .contains("Credit note");
  }

  @Test
  void guestsOrderIsNotLinkedToAccountWithAnotherEmail() {
    long order = buy(plate);
    assertThat(signUp(browser, "other-" + email).path()).isEqualTo("/store/checkout");
    assertThat(browser.get("/store/orders").text()).contains("Order " + order);

    browser.post("/store/logout", Map.of());

    assertThat(browser.get("/store/cart").text()).contains("Nothing yet.");
    assertThat(logIn(browser, "other-" + email, PASSWORD).text()).contains("No orders here.");
  }

  @Test
  void guestsOfOneBrowserStayApart() {
    add(plate, 1);
    Map<String, String> alice = with("email", "alice-" + email);
    long first = browser.checkOut(browser.get("/store/checkout"), alice).order();
    webhook(first);
    long second = buy(plate);
    signUp(browser, email);

    HttpBrowser phone = shop.newBrowser();
    logIn(phone, email, PASSWORD);

    assertThat(phone.get("/store/orders/" + second).status()).isEqualTo(200);
    assertThat(phone.get("/store/orders/" + first).status()).isEqualTo(404);
    assertThat(engine.users().search("alice-" + email, 20)).hasSize(1);
  }

  @Test
  void itemsThatWereAddedAfterCheckoutStayInCart() {
    long order = buy(plate);
    add(lastMug, 1);
    webhook(order);
    assertThat(browser.get("/store/cart").text()).contains("Last mug").doesNotContain("Plate");
  }

  @Test
  void emptiedCartStillReplacesItsUnpaidOrder() {
    long first = buy(lastMug);
    assertThat(browser.post("/store/cart/empty", Map.of()).text()).contains("Nothing yet.");
    buy(lastMug);
    assertThat(browser.get("/store/orders/" + first).text()).contains("Replaced");
  }

  @Test
  void nextCustomerGetsNeitherCartNorAddressNorOrders() {
    long order = buy(plate);
    browser.checkOut(signUp(browser, email), with("city", ""));

    assertThat(signUp(browser, "other-" + email).text()).contains("No orders here.");

    assertThat(browser.get("/store/orders/" + order).status()).isEqualTo(404);
    assertThat(add(lastMug, 1).text()).doesNotContain("Plate");
    assertThat(browser.get("/store/checkout").html()).doesNotContain("Mill Road");
  }

  @Test
  void correctedAddressSurvivesAnotherUnit() {
    long order = buy(plate);
    browser.post("/store/orders/" + order + "/address", with("street", "21 Dock Lane"));
    add(plate, 1);
    assertThat(browser.get("/store/checkout").html()).contains("21 Dock Lane");
  }

  @Test
  void backWithEditedStreetCorrectsOrder() {
    add(lastMug, 1);
    Tab checkout = browser.get("/store/checkout");
    long order = browser.checkOut(checkout, contact).order();

    Tab corrected = browser.checkOut(checkout, with("street", "21 Dock Lane"));

    assertThat(corrected.order()).isEqualTo(order);
    assertThat(corrected.text()).contains("21 Dock Lane");
  }

  @Test
  void pageThatShowsAnotherItemAtSamePriceIsShownAgain() {
    add(plate, 1);
    Tab checkout = browser.get("/store/checkout");
    add(plate, -1);
    add(lastMug, 1);

    Tab again = browser.checkOut(checkout, contact);

    assertThat(again.html()).contains("out of date", "Last mug", "12 Mill Road");
    assertThat(browser.get("/store/orders").text()).contains("No orders here.");
  }

  @Test
  void doubleClicksPlaceAndCancelOneOrder() {
    add(lastMug, 1);
    Tab checkout = browser.get("/store/checkout");
    List<Tab> placed = twice(() -> browser.checkOut(checkout, contact));
    long order = placed.get(0).order();
    assertThat(placed.get(1).order()).isEqualTo(order);
    webhook(order);

    assertThat(twice(() -> act(order, "cancel")))
        .extracting(Tab::html)
        .allMatch(html -> html.contains("Credit note") && !html.contains("role=\"alert\""));
  }

  @Test
  void soldOutItemIsNamed() {
    add(lastMug, 2);
    assertThat(browser.get("/store/cart").text()).contains("We have only 1 of Last mug left.");
    add(lastMug, -1);
    Tab checkout = browser.get("/store/checkout");
    engine.catalog().adjustStock(lastMug, -1).orElseThrow();

    assertThat(browser.checkOut(checkout, contact).text())
        .contains("Nothing was changed. Last mug is sold out.");
  }

  @Test
  void oddAddressesGetPagesOfShop() {
    for (String path :
        List.of("/", "/store/", "/store?sort=price", "/store?page=0", "/store?page=2000000")) {
      assertThat(browser.get(path).text()).as(path).contains("Search");
    }
    for (String path :
        List.of("/store?page=x", "/store/products/x", "/store/orders?from=x", "/x")) {
      assertThat(browser.get(path).text()).as(path).contains("We cannot find this page");
    }
  }

  @Test
  void strangersStayOutOfOrdersAndConsole() {
    long order = buy(plate);
    HttpBrowser visitor = shop.newBrowser();
    HttpBrowser customer = shop.newBrowser();
    signUp(customer, email); // the guest's address, but not her session

    for (HttpBrowser stranger : List.of(visitor, customer)) {
      assertThat(stranger.get("/store/orders/" + order).status()).isEqualTo(404);
      for (String action : List.of("pay", "address", "points", "cancel")) {
        String path = "/store/orders/" + order + "/" + action;
        assertThat(stranger.post(path, contact).status()).as(action).isEqualTo(404);
      }
    }
    assertThat(visitor.get("/ordering-engine").path()).isEqualTo("/store/login");
    assertThat(customer.get("/ordering-engine/orders").status()).isEqualTo(403);
    assertThat(browser.postOnly("/store/orders/" + order + "/cancel", Map.of()).status())
        .as("without a CSRF token")
        .isEqualTo(403);
    assertThat(find(order).state()).isEqualTo(AWAITING_PAYMENT);
  }

  @Test
  void loginNeedsPasswordOfAccountThatIsNotErased() {
    signUp(browser, email);
    UserId user = engine.orders().cancel(find(buy(plate)).id()).orElseThrow().userId();
    HttpBrowser other = shop.newBrowser();
    Map<String, String> again = Map.of("name", "Eve", "email", email, "password", "another one");

    assertThat(other.post("/store/sign-up", again).text()).contains("has an account already");
    assertThat(engine.users().search(email, 20)).hasSize(1);
    for (String password : List.of("", "another one", "x".repeat(100))) {
      assertThat(logIn(other, email, password).text()).contains("is wrong");
      assertThat(logIn(other, "staff", password).text()).contains("is wrong");
    }
    engine.users().erase(user).orElseThrow();
    assertThat(logIn(other, email, PASSWORD).text()).contains("is wrong");
  }

  @Test
  void listMarksSoldOutProductsAndFindsPlurals() {
    shop.product("Linen dress", 30_00, 0);
    shop.product("Spare battery", 3_00, 1);
    shop.product("Running shoe", 50_00, 1);
    shop.product("Running short", 20_00, 1);
    assertThat(browser.get("/store?q=DRESSES").text()).contains("Linen dress $30.00 Sold out");
    assertThat(browser.get("/store?q=batteries").text())
        .contains("Spare battery")
        .doesNotContain("Sold out");
    assertThat(browser.get("/store?q=shoes+running").text())
        .contains("Running shoe")
        .doesNotContain("short");
  }

  @Test
  void cancelButtonIsBehindQuestion() {
    long order = buy(plate);
    webhook(order);
    assertThat(browser.get("/store/orders/" + order).html())
        .containsPattern("(?s)Cancel order</summary>.*Yes, cancel.*</details>");
  }

  @Test
  void rejectedFormsKeepTheirTextAndMarkTheField() {
    Tab signUp =
        browser.post(
            "/store/sign-up", Map.of("name", "Ada \"<b>", "email", email, "password", "2short"));
    assertThat(signUp.html()).contains("Ada &quot;&lt;b&gt;", email).doesNotContain("2short");
    assertThat(signUp.markedFields()).containsExactly("password");
    assertThat(logIn(browser, email, PASSWORD).html()).contains(email).doesNotContain(PASSWORD);

    add(plate, 1);
    Tab cart = browser.post("/store/cart/code", Map.of("code", "SPRNIG"));
    assertThat(cart.html()).contains("value=\"SPRNIG\"");
    assertThat(cart.markedFields()).containsExactly("code");

    Map<String, String> wrong = with("city", " ");
    wrong.putAll(Map.of("email", "ada", "street", "21 Dock Lane"));
    assertThat(browser.checkOut(browser.get("/store/checkout"), wrong).markedFields())
        .containsExactly("email", "city");
    Tab order = browser.post("/store/orders/" + buy(plate) + "/address", wrong);
    assertThat(order.html()).contains("<details open", "value=\"21 Dock Lane\"");
    assertThat(order.markedFields()).containsExactly("city");
  }

  @Test
  void deliveryIsOnlyToListedCountries() {
    add(plate, 1);
    Map<String, String> abroad = with("country", "New Zealand");
    assertThat(browser.checkOut(browser.get("/store/checkout"), abroad).text())
        .contains("We deliver only to US, NO.");
    long order = buy(plate);
    assertThat(browser.post("/store/orders/" + order + "/address", abroad).markedFields())
        .containsExactly("country");
    assertThat(engine.orders().metadata(OrderId.of(order))).isEqualTo(contact);
  }

  @Test
  void sessionWithRenamedClassesStartsAgain() {
    signUp(browser, email);
    add(plate, 1);
    shop.bean(JdbcClient.class)
        .sql(
            "UPDATE spring_session_attributes SET attribute_bytes = X'ACED0005737200034F6C6400000000000000010200007870'")
        .update(); // an object of the class Old
    assertThat(browser.get("/store/cart").text()).contains("Nothing yet.", "Log in");
    assertThat(logIn(browser, email, PASSWORD).text()).contains("Logged in as Ada");
    assertThat(find(buy(plate)).items()).hasSize(1);
  }
}
