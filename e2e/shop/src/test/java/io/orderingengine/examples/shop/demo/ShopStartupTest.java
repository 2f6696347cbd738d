package io.orderingengine.examples.shop.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.examples.shop.ShopApplication;
import io.orderingengine.examples.shop.demo.ShopController.Storefront;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.value.PageRequest;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import org.apache.coyote.AbstractProtocol;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests the example shop's startup and restart. */
@Tag("everything")
final class ShopStartupTest {
  private static ConfigurableApplicationContext open(String database) {
    return SpringApplication.run(
        ShopApplication.class,
        "--server.port=0",
        "--spring.datasource.url=jdbc:h2:mem:" + database);
  }

  private static ProductOption redMug(Storefront window) {
    return window.products().get(0).option("red");
  }

  @Test
  void serverListensOnlyOnLoopback() {
    try (var shop = open("loopback")) {
      var server = (TomcatWebServer) ((WebServerApplicationContext) shop).getWebServer();
      var protocol = (AbstractProtocol<?>) server.getTomcat().getConnector().getProtocolHandler();
      assertThat(protocol.getAddress()).isNotNull().matches(InetAddress::isLoopbackAddress);
    }
  }

  @Test
  void eachStartPrintsNewStaffPassword() {
    assertThat(printedPassword()).isNotEqualTo(printedPassword());
  }

  private static String printedPassword() {
    PrintStream original = System.out;
    var printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, UTF_8));
    try (var shop = open("password")) {
      String password = shop.getBean(DemoLogin.class).staffPassword();
      assertThat(printed.toString(UTF_8)).contains("as staff, with the password " + password);
      return password;
    } finally {
      System.setOut(original);
    }
  }

  @Test
  void demoRefusesStripeKey() {
    assertThatThrownBy(
            () ->
                SpringApplication.run(
                    ShopApplication.class,
                    "--server.port=0",
                    "--ordering-engine.stripe.api-key=sk_test_1"))
        .hasMessageContaining("Delete the package demo");
  }

  @Test
  void stockAndDemoOrdersArePreservedAfterRestart() {
    String database = "kept;DB_CLOSE_DELAY=-1";
    try (var shop = open(database)) {
      ProductOption mug = redMug(shop.getBean(ShopController.class).storefront());
      shop.getBean(OrderingEngine.class).catalog().adjustStock(mug.id(), -30).orElseThrow();
    }
    try (var shop = open(database)) {
      Storefront window = shop.getBean(ShopController.class).storefront();
      assertThat(redMug(window).stock()).isEqualTo(10);
      assertThat(window.shelves()).containsEntry(redMug(window).id(), 40L);
      Orders orders = shop.getBean(OrderingEngine.class).orders();
      assertThat(orders.page(OrderQuery.all(), PageRequest.oldestFirst(20)).items()).hasSize(5);
    }
  }
}
