package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.exception.StoreTimeoutException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.session.SessionRepository;

/** Tests where the sessions are kept, and how they end. */
@Isolated
final class SessionsTest extends StorefrontFixture {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void requestThatOverlapsLoginLeavesLoginAndCart(boolean changesSession) {
    add(plate, 1);
    Tab checkout = browser.get("/store/checkout");
    HttpBrowser oldCookies = browser.copy();
    shop.bean(JdbcClient.class) // she has been away for two minutes
        .sql("UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 120000")
        .update();
    HttpBrowser otherTab = browser.copy();
    shop.interruptions.add(
        () -> {
          signUp(browser, email);
          if (changesSession) {
            shop.checkoutFailures.add(new StoreTimeoutException("slow"));
          }
        });

    Tab overlapping =
        changesSession ? otherTab.checkOut(checkout, contact) : otherTab.get("/store/cart");

    assertThat(shop.interruptions).isEmpty();
    assertThat(overlapping.status()).isEqualTo(200);
    assertThat(overlapping.headers().allValues("Set-Cookie")).noneMatch(SessionsTest::isSession);
    assertThat(browser.get("/store/cart").text()).contains("Log out", "Plate");
    assertThat(oldCookies.get("/store/cart").text()).contains("Log in", "Nothing yet.");
  }

  @Test
  void pageThatWasRequestedBeforeLoginEndedKeepsNewCookie() {
    add(plate, 1);
    HttpBrowser otherTab = browser.copy();
    signUp(browser, email);

    Tab late = otherTab.get("/store/sign-up");

    assertThat(late.headers().allValues("Set-Cookie")).noneMatch(SessionsTest::isSession);
  }

  private static boolean isSession(String cookie) {
    return cookie.startsWith("SESSION=");
  }

  @Test
  void logoutDeletesSessionAlsoIfPoolDoesNotCommitByItself() {
    var other = new RunningShop("--spring.datasource.hikari.auto-commit=false");
    HttpBrowser customer = other.newBrowser();
    assertThat(signUp(customer, email).text()).contains("Log out");

    customer.post("/store/logout", Map.of());

    var sessions = other.bean(JdbcClient.class).sql("SELECT session_id FROM spring_session");
    assertThat(sessions.query(String.class).list()).isEmpty();
  }

  @Test
  void visitorWhoOnlyLooksAtFormsNeedsNoSession() {
    Tab form = browser.get("/store/sign-up");

    assertThat(form.hiddenFields()).containsKey("_csrf");
    assertThat(form.headers().allValues("Set-Cookie")).noneMatch(SessionsTest::isSession);
  }

  @Test
  void sessionsCanStayInMemory() {
    var other =
        new RunningShop(
            "--spring.autoconfigure.exclude=org.springframework.boot.session.jdbc.autoconfigure.JdbcSessionAutoConfiguration");
    HttpBrowser customer = other.newBrowser();

    customer.post("/store/cart/items", Map.of("option", other.product("Green mug", 9_00, 5)));

    assertThat(signUp(customer, email).text()).contains("Log out", "Green mug");
    assertThatThrownBy(() -> other.bean(SessionRepository.class))
        .isInstanceOf(NoSuchBeanDefinitionException.class);
  }
}
