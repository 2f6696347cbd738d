package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.examples.shop.HttpBrowser.Tab;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.session.SessionRepository;

/** Tests where the sessions are kept, and when they are written. */
final class SessionsTest {
  private static HttpBrowser withMugInCart(RunningShop shop) {
    HttpBrowser browser = shop.newBrowser();
    browser.post(
        "/store/cart/items", Map.of("option", shop.product("Green mug", 9_00, 5), "units", 1));
    return browser;
  }

  @Test
  void cartIsStoredAtOnceAndAnUnchangedSessionOncePerMinute() {
    var shop = new RunningShop();
    var database = new JdbcTemplate(shop.bean(DataSource.class));
    Supplier<Long> time =
        () -> database.queryForObject("SELECT LAST_ACCESS_TIME FROM SPRING_SESSION", Long.class);
    HttpBrowser browser = withMugInCart(shop);
    assertThat(
            database.queryForList(
                "SELECT ATTRIBUTE_NAME FROM SPRING_SESSION_ATTRIBUTES", String.class))
        .contains("cart");

    database.update("UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 5000");
    long recent = time.get();
    assertThat(browser.get("/store/cart").text()).contains("Green mug");
    assertThat(time.get()).isEqualTo(recent);

    database.update("UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 60000");
    browser.get("/store/cart");
    assertThat(time.get()).isGreaterThan(recent);
  }

  @Test
  void visitorWhoOnlyLooksAtFormsNeedsNoSession() {
    var shop = new RunningShop();
    var database = new JdbcTemplate(shop.bean(DataSource.class));

    assertThat(shop.newBrowser().get("/store/sign-up").hiddenFields()).containsKey("_csrf");

    assertThat(database.queryForList("SELECT * FROM SPRING_SESSION")).isEmpty();
  }

  @Test
  void sessionsCanStayInMemory() {
    var shop =
        new RunningShop(
            "--spring.autoconfigure.exclude=org.springframework.boot.session.jdbc.autoconfigure.JdbcSessionAutoConfiguration");

    Tab cart = withMugInCart(shop).get("/store/cart");

    assertThat(cart.text()).contains("Green mug");
    assertThatThrownBy(() -> shop.bean(SessionRepository.class))
        .isInstanceOf(NoSuchBeanDefinitionException.class);
  }
}
