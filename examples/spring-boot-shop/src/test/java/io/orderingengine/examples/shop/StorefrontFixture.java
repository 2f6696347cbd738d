package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;

/** A customer in a shop that all storefront tests share. */
abstract class StorefrontFixture {
  static final String PASSWORD = "correct horse";
  static final RunningShop shop = new RunningShop();
  static final OrderingEngine engine = shop.engine;

  final HttpBrowser browser = shop.newBrowser();
  final ProductOptionId lastMug = shop.product("Last mug", 9_00, 1);
  final ProductOptionId plate = shop.product("Plate", 9_00, 50);
  final String email = "ada" + plate + "@example.org";
  final Map<String, String> contact =
      Map.of(
          "email",
          email,
          "name",
          "Ada Byron",
          "street",
          "12 Mill Road",
          "postcode",
          "97201",
          "city",
          "Portland",
          "country",
          "US");

  @AfterAll
  static void audit() {
    assertThat(engine.audit().drifts()).isEmpty();
  }

  static Tab signUp(HttpBrowser browser, String email) {
    browser.post("/store/sign-up", Map.of("name", "Ada", "email", email, "password", PASSWORD));
    return logIn(browser, email, PASSWORD);
  }

  static Tab logIn(HttpBrowser browser, String name, String password) {
    return browser.post("/store/login", Map.of("name", name, "password", password));
  }

  static List<Tab> twice(Supplier<Tab> click) {
    var first = CompletableFuture.supplyAsync(click);
    return List.of(click.get(), first.join());
  }

  Map<String, String> with(String field, String value) {
    Map<String, String> form = new HashMap<>(contact);
    form.put(field, value);
    return form;
  }

  Tab add(ProductOptionId option, int units) {
    return browser.post("/store/cart/items", Map.of("option", option, "units", units));
  }

  long buy(ProductOptionId option) {
    add(option, 1);
    return browser.checkOut(browser.get("/store/checkout"), contact).order();
  }

  Tab act(long order, String action) {
    return browser.post("/store/orders/" + order + "/" + action, Map.of());
  }

  static Order find(long order) {
    return engine.orders().find(OrderId.of(order)).orElseThrow();
  }

  static void webhook(long id) {
    Order order = find(id);
    PaymentEvent paid = PaymentEvent.received("card-" + id, order.toPay());
    engine.payments().record(order.id(), paid).orElseThrow();
  }
}
