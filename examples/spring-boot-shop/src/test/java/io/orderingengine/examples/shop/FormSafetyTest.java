package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.order.OrderId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Tests forms that come from another site, and fields that are too long. */
@Isolated
final class FormSafetyTest extends StorefrontFixture {
  private static final String LONG = "9".repeat(200_000);
  private static final int MAX_ATTRIBUTE_BYTES = 20_000;

  @BeforeEach
  void endOtherSessions() {
    shop.bean(JdbcClient.class).sql("DELETE FROM spring_session").update();
  }

  /** A site on the same domain can set the token's cookie, so its form has a valid token. */
  @ParameterizedTest
  @CsvSource({"Origin, http://blog.localhost", "Origin, null", "Sec-Fetch-Site, same-site"})
  void formOfAnotherSiteIsRefusedDespiteValidToken(String header, String value) {
    long order = buy(plate);
    String address = "/store/orders/" + order + "/address";
    Map<String, String> form = withToken(with("street", "21 Dock Lane"));

    for (String path : List.of(address, "/store/login", "/store/logout", "/store/cart/empty")) {
      assertThat(browser.postOnly(path, form, Map.of(header, value)).status())
          .as(path)
          .isEqualTo(403);
    }

    assertThat(engine.orders().metadata(OrderId.of(order))).isEqualTo(contact);
    Tab fromProvider = browser.postOnly("/store/orders/" + order, Map.of(), Map.of(header, value));
    assertThat(fromProvider.order()).isEqualTo(order);
  }

  @ParameterizedTest
  @CsvSource({"Sec-Fetch-Site, same-origin", "X-Forwarded-Host, shop.example"})
  void ownFormPassesThroughProxyThatChangesHost(String header, String value) {
    Map<String, String> headers = Map.of("Origin", "https://shop.example", header, value);
    Map<String, String> form = withToken(Map.of("option", plate.toString()));

    browser.postOnly("/store/cart/items", form, headers); // may redirect to the proxy's host

    assertThat(browser.get("/store/cart").text()).contains("Plate");
  }

  @ParameterizedTest
  @CsvSource({
    "/store/cart/items, option units",
    "/store/cart/code, code",
    "/store/checkout, key amount email name street postcode city country",
    "/store/orders/ID/address, name street postcode city country",
    "/store/sign-up, name email password",
    "/store/login, name password"
  })
  void longFieldIsNotStored(String path, String names) {
    String action = path.replace("ID", Long.toString(buy(plate)));
    for (String name : names.split(" ", -1)) {
      Map<String, String> form = with("password", PASSWORD);
      form.putAll(browser.get("/store/checkout").hiddenFields());
      form.put("option", plate.toString());
      form.put(name, LONG);

      browser.postAndLeave(action, form);

      assertThat(largestAttribute()).as(name).isLessThan(MAX_ATTRIBUTE_BYTES);
      assertThat(browser.postOnly(action, form).status()).as(name).isIn(200, 400);
    }
  }

  @Test
  void longLoginNameIsNotSentToTheDatabase() {
    assertThat(accountQueriesOfLogin("nobody@example.com")).isPositive();
    assertThat(accountQueriesOfLogin(LONG)).isZero();
  }

  @Test
  void longFieldIsMarked() {
    add(plate, 1);
    Tab cart = browser.post("/store/cart/code", Map.of("code", LONG));
    Tab checkout = browser.checkOut(browser.get("/store/checkout"), with("street", LONG));

    assertThat(cart.markedFields()).containsExactly("code");
    assertThat(checkout.markedFields()).containsExactly("street");
    assertThat(List.of(cart, checkout)).allMatch(tab -> tab.text().contains("a shorter text"));
  }

  @Test
  void rejectedFormsDoNotPileUp() {
    Map<String, String> form = withToken(Map.of("code", "UNKNOWN"));
    IntStream.range(0, 15).forEach(i -> form.put("field" + i, "x".repeat(500)));

    for (int i = 0; i < 5; i++) {
      browser.postAndLeave("/store/cart/code", form);
    }

    assertThat(largestAttribute()).isLessThan(MAX_ATTRIBUTE_BYTES);
  }

  private Map<String, String> withToken(Map<String, String> typed) {
    Map<String, String> form = new HashMap<>(typed);
    form.putAll(browser.get("/store/sign-up").hiddenFields());
    return form;
  }

  private int accountQueriesOfLogin(String name) {
    JdbcClient database = shop.bean(JdbcClient.class);
    Map<String, String> form = withToken(Map.of("name", name, "password", PASSWORD));
    database.sql("SET QUERY_STATISTICS TRUE").update();
    try {
      assertThat(browser.postOnly("/store/login", form).status()).isIn(200, 400);
      return database
          .sql(
              "SELECT COUNT(*) FROM information_schema.query_statistics WHERE sql_statement LIKE ?")
          .param("%FROM account %")
          .query(Integer.class)
          .single();
    } finally {
      database.sql("SET QUERY_STATISTICS FALSE").update();
    }
  }

  private static int largestAttribute() {
    return shop.bean(JdbcClient.class)
        .sql("SELECT MAX(OCTET_LENGTH(attribute_bytes)) FROM spring_session_attributes")
        .query(Integer.class)
        .single();
  }
}
