package io.orderingengine.examples.shop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

@ExtendWith(OrderingEngineExtension.class)
final class ProductLoaderTest {
  private static final String MUG =
      """
      shop:
        name: Acme
        currency: EUR
        delivery: 4.00
        tax-percent: 19
        tax-included: false
        products:
          - id: mug
            name: Mug
            options:
              - value: sand
                sku: MUG-1
                price: 12.5
                stock: 40
      """;

  private final OrderingEngine engine;
  private final Catalog catalog;
  private final Path file;

  ProductLoaderTest(TestShop shop, @TempDir Path folder) {
    engine = shop.engine();
    catalog = engine.catalog();
    file = folder.resolve("shop.yml");
  }

  @Test
  void yourShopFileLoads() {
    ShopSettings settings = startWith("classpath:shop.yml");
    assertThat(settings.products())
        .allMatch(listed -> catalog.findByExternalId(listed.id()).isPresent());
  }

  @Test
  void restartAddsNewOptionsAndKeepsStockAndSkuOfStaff() throws IOException {
    start(MUG);
    ProductOption sand = catalog.findOptionByExternalId("MUG-1").orElseThrow();
    catalog.adjustStock(sand.id(), -30).orElseThrow();
    catalog.changeOptionExternalId(sand.id(), "CUP-1").orElseThrow();

    start(MUG + "        - {value: blue, sku: MUG-2, price: 1200, stock: 010}");

    assertThat(options("mug"))
        .containsExactly("Mug/sand/CUP-1/1250/10", "Mug/blue/MUG-2/120000/10");
  }

  @Test
  void priceAndStockAreEnough() throws IOException {
    String yaml = MUG + "    - {id: pot, name: Teapot, price: 28, stock: 3}";
    start(yaml);
    start(yaml);
    assertThat(options("pot")).containsExactly("Teapot//null/2800/3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"unlimited", "Unlimited", "1000000000000000"})
  void unlimitedStockIsLoadedOnce(String stock) throws IOException {
    String yaml = MUG.replace("stock: 40", "stock: " + stock);
    start(yaml);
    ProductOption sand = catalog.findOptionByExternalId("MUG-1").orElseThrow();
    catalog.adjustStock(sand.id(), -3).orElseThrow();

    assertThat(logOfStart(yaml)).doesNotContain("shop.yml has another");
    assertThat(options("mug")).containsExactly("Mug/sand/MUG-1/1250/999999999999997");
  }

  @ParameterizedTest
  @CsvSource({"0, unlimited, true", "unlimited, 5, true", "0, 5, false"})
  void changeToOrFromUnlimitedStockIsLogged(String before, String after, boolean isLogged)
      throws IOException {
    start(MUG.replace("40", before));
    String log = logOfStart(MUG.replace("40", after));
    assertThat(log.contains("another stock for Mug sand")).isEqualTo(isLogged);
  }

  @ParameterizedTest
  @ValueSource(strings = {"00123", "1:43", "1.10", "no", "1e3", "null", "1_000", "찻잔"})
  void textStaysText(String text) throws IOException {
    start(MUG.replaceAll("mug|Mug|sand|MUG-1", text));
    assertThat(options(text)).containsExactly((text + "/").repeat(3) + "1250/40");
  }

  @Test
  void correctionsRenameAndIgnoredPriceIsLogged() throws IOException {
    start(MUG);
    String log =
        logOfStart(MUG.replace("Mug", "Cup").replace("sand", "Sand").replace("12.5", "14"));
    assertThat(options("mug")).containsExactly("Cup/Sand/MUG-1/1250/40");
    assertThat(log).contains("another price for Cup Sand").doesNotContain("still for sale");

    start(MUG.replace("id: mug", "id: cup"));
    assertThat(options("cup")).containsExactly("Mug/sand/MUG-1/1250/40");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          12.5          | 1.200             | (Mug): write the price '1.200'
          12.5          | 1,200             | (Mug): write the price '1,200'
          12.5          | 12.5055           | (Mug): amount
          stock: 40     | stock: 1.000      | (Mug): write the stock '1.000'
          40            | 1000000000000001  | (Mug): stock must be
          stock: 40     | stock:            | (Mug): a price or a stock is missing
          stock: 40     | stok: 40          | stok
          stock: 40     | price: 40         | duplicate key price
          Mug           | Mug #2            | put quotes around
          Mug           | Mug # 2           | put quotes around
          sand          | &more sand        | put quotes around
          name: Acme    | name:             | needs a name
          '  products:' | products:         | indent 'products'
          '  products:' | ' products:'      | check the indentation
          '  products:' | '   products:'    | check the indentation
          """)
  void mistakeIsNamedAndAddsNothing(String right, String wrong, String message) {
    assertThatThrownBy(() -> start(MUG.replace(right, wrong))).hasStackTraceContaining(message);
    assertThat(catalog.findByExternalId("mug")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    - {id: mug, name: Cup",
        "    - {id: cup, name: Cup, sku: MUG-1",
        "        - {value: sand, sku: MUG-2"
      })
  void duplicateIsRefused(String line) {
    assertThatThrownBy(() -> start(MUG + line + ", price: 1, stock: 1}"))
        .hasStackTraceContaining("is listed twice");
  }

  @Test
  void otherEncodingIsRefused() throws IOException {
    Files.writeString(file, MUG.replace("sand", "grün"), ISO_8859_1);
    assertThatThrownBy(() -> startWith(file.toUri().toString()))
        .hasStackTraceContaining("as UTF-8");
  }

  @Test
  void itemThatIsNoLongerListedIsLogged() throws IOException {
    start(MUG);
    assertThat(logOfStart(MUG.replace("sand", "beige").replace("MUG-1", "MUG-2")))
        .contains("Mug sand is still for sale")
        .doesNotContain("beige");
  }

  @ParameterizedTest
  @ValueSource(strings = {"eur", "Eur", "' EUR'"})
  void currencyMayBeWrittenInAnyCase(String code) throws IOException {
    start(MUG.replace("EUR", code));

    assertThat(options("mug")).containsExactly("Mug/sand/MUG-1/1250/40");
  }

  @Test
  void unknownCurrencyIsNamed() {
    assertThatThrownBy(() -> start(MUG.replace("EUR", "euros")))
        .hasStackTraceContaining("write the currency 'euros' as a code");
  }

  @Test
  void taxIncludedIsRequiredUnlessThereIsNoTax() throws IOException {
    for (String line : List.of("", "  tax-included:\n")) {
      String incomplete = MUG.replace("  tax-included: false\n", line);
      assertThatThrownBy(() -> start(incomplete))
          .hasStackTraceContaining("shop.yml needs tax-included: true if");
    }
    start(MUG.replace("tax-percent: 19\n  tax-included: false", "tax-percent: 0"));
  }

  @Test
  void doubtfulTaxRateWarnsAndStarts() throws IOException {
    assertThat(logOfStart(MUG)).doesNotContain("shop.yml: tax");
    assertThat(logOfStart(MUG.replace(": 19", ": 0.19")))
        .contains("tax-percent is 0.19, which means 0.19%. For 19%,");
  }

  private String logOfStart(String yaml) throws IOException {
    PrintStream console = System.out;
    var log = new ByteArrayOutputStream();
    try {
      System.setOut(new PrintStream(log, true, UTF_8));
      start(yaml);
    } finally {
      System.setOut(console);
    }
    return log.toString(UTF_8);
  }

  private List<String> options(String id) {
    Product product = catalog.findByExternalId(id).orElseThrow();
    return product.options().stream()
        .map(
            each ->
                "%s/%s/%s/%s/%s"
                    .formatted(
                        product.name(),
                        each.value(),
                        each.externalId(),
                        each.price(),
                        each.stock()))
        .toList();
  }

  private void start(String yaml) throws IOException {
    startWith(Files.writeString(file, yaml).toUri().toString());
  }

  private ShopSettings startWith(String location) {
    try (var context = new AnnotationConfigApplicationContext()) {
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("test", Map.of("shop-file", location)));
      context.register(ShopFile.class);
      context.refresh();
      ShopSettings settings = context.getBean(ShopSettings.class);
      new ProductLoader(engine, settings).load();
      return settings;
    }
  }
}
