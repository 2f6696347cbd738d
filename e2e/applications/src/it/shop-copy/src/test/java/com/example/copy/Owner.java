package com.example.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes each change that the example's README and comments suggest. A change fails if its place has
 * gone.
 */
record Owner(Path folder) {
  private static final String SHOP = "src/main/resources/shop.yml";
  private static final String TEMPLATES = "src/main/resources/templates/";
  private static final String JAVA = "src/main/java/io/orderingengine/examples/shop/";

  void fillInShopFile() throws IOException {
    edit(SHOP, "(?m)^#  ", "  ");
    edit(SHOP, "Acme", "Green Leaf Tea");
    edit(SHOP, "USD", "EUR");
    edit(SHOP, "delivery: 4.00", "delivery: 4.90");
    edit(SHOP, "tax-percent: 8", "tax-percent: 19");
    edit(SHOP, "United States, Canada", "Germany, Austria");
    edit(SHOP, "MUG-RED", "00123");
  }

  /** Changes a shop that already has products, orders and visitors. */
  void changeEverythingElse() throws IOException {
    edit(SHOP, "tax-included: false", "tax-included: true");
    edit(SHOP, "name: Mug", "name: Mug with lid");
    edit(SHOP, "value: red", "value: Red");
    edit(
        JAVA + "storefront/Pricing.java",
        "return cart",
        "return " + fromReadme("cart.addDiscount"));
    edit(
        JAVA + "storefront/Pricing.java",
        "\\.tax\\(rates\\)",
        "$0.metadata(\"note\", \"Fragile\")");
    edit(TEMPLATES + "slots.html", "\"aboveHeader\">", "$0<p class=\"offer\">Spring sale</p>");
    edit("src/main/resources/application.properties", "#server.forward", "server.forward");
    addCodeAndEventHandler();
    removeChangeItems();
    renamePackage();
  }

  private void addCodeAndEventHandler() throws IOException {
    Files.writeString(
        folder.resolve(JAVA + "Extras.java"),
        """
        package io.orderingengine.examples.shop;

        import io.orderingengine.OrderingEngine;
        import io.orderingengine.coupon.NewCoupon;
        import io.orderingengine.event.OrderingEventHandler;
        import org.springframework.boot.ApplicationRunner;
        import org.springframework.context.annotation.*;

        @Configuration
        class Extras {
          @Bean ApplicationRunner codes(OrderingEngine engine) { return arguments -> %s; }
          @Bean OrderingEventHandler mails() { return event -> System.out.println("Mail: " + event.type()); }
        }
        """
            .formatted(fromReadme("engine.coupons()")));
  }

  private void removeChangeItems() throws IOException {
    Files.delete(folder.resolve(JAVA + "storefront/ChangeItemsController.java"));
    Files.delete(folder.resolve(JAVA.replace("main", "test") + "ChangeItemsTest.java"));
    Files.delete(folder.resolve(TEMPLATES + "change-items.html"));
    edit(TEMPLATES + "order.html", ".*change-items ::.*", "");
  }

  private void renamePackage() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("src"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        edit(file.toString(), "io\\.orderingengine\\.examples\\.shop", "tea");
      }
    }
    for (String root : List.of("src/main/java/", "src/test/java/")) {
      Files.move(
          folder.resolve(root + "io/orderingengine/examples/shop"), folder.resolve(root + "tea"));
    }
  }

  private String fromReadme(String start) throws IOException {
    return Stream.of(Files.readString(folder.resolve("README.md")).split("`"))
        .filter(code -> code.startsWith(start))
        .findFirst()
        .orElseThrow();
  }

  private void edit(String file, String pattern, String replacement) throws IOException {
    String text = Files.readString(folder.resolve(file));
    assertThat(text).as(file).containsPattern(pattern);
    Files.writeString(folder.resolve(file), text.replaceAll(pattern, replacement));
  }
}
