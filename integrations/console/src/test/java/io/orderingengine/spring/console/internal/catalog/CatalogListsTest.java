package io.orderingengine.spring.console.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CatalogListsTest {
  private final ConsoleFixture shop = ConsoleFixture.inDollars(InMemoryStore.create());

  private Product add(NewProduct product) {
    return shop.engine.catalog().add(product).orElseThrow();
  }

  private Coupon create(NewCoupon coupon) {
    return shop.engine.coupons().create(coupon).orElseThrow();
  }

  @Test
  void productsAreSortedByNameAndShowStatus() throws Exception {
    add(NewProduct.named("mug", Money.of(1_200), 0));
    add(
        NewProduct.of("Zed", "Shirt")
            .option("S", Money.of(2_500), 3)
            .option("M", Money.of(900), 4));
    Product eclair = add(NewProduct.named("Éclair", Money.of(300), 5));
    shop.engine.catalog().setForSale(eclair.onlyOption().id(), false).orElseThrow();

    assertThat(shop.text("products"))
        .contains(
            "|Éclair|Off sale|$3.00|1|5|",
            "|mug|Sold out|$12.00|1|0|Zed Shirt|For sale|$9.00 – $25.00|2|7|");
  }

  @Test
  void nameFilterAppliesToEveryPage() throws Exception {
    for (int i = 160; i > 100; i--) {
      add(NewProduct.named("머그 & Cup " + i, Money.of(1), 1));
      add(NewProduct.named("Plate " + i, Money.of(1), 1));
    }
    String first = productsNamed("머그 & cup");
    assertThat(first).contains("Cup 101", "Cup 150").doesNotContain("Cup 151", "Plate");
    assertThat(shop.text(ConsoleFixture.linkOf(first, "More")))
        .contains("Cup 151", "Cup 160")
        .doesNotContain("Cup 150", "Plate", "More");
  }

  private String productsNamed(String name) throws Exception {
    return shop.page(Addresses.of("products", Map.of("name", name)));
  }

  @Test
  void couponsAreSortedByNameAndShowStatus() throws Exception {
    Instant tomorrow = shop.clock.instant().plus(Duration.ofDays(1));
    create(NewCoupon.percent(20, NewCoupon.UNLIMITED).named("Welcome"));
    create(NewCoupon.of(Money.of(500), 9).named("Spring").issueFrom(tomorrow));
    Coupon leaked = create(NewCoupon.of(Money.of(100), 9).named("Leaked"));
    shop.engine.coupons().stop(leaked.id()).orElseThrow();
    Coupon only = create(NewCoupon.of(Money.of(100), 1).named("Only"));
    shop.engine.coupons().issue(only.id(), shop.customer("Ada", 0)).orElseThrow();

    assertThat(shop.text("coupons"))
        .containsSubsequence(
            "|Leaked|Ended|",
            "|Only|No longer issued|$1.00|0",
            "|Spring|Scheduled|$5.00|9",
            "|Welcome|Active|20 %|No limit|");
  }

  @Test
  void productsAreFoundByWordsInAnySequenceAndBySku() throws Exception {
    add(
        NewProduct.of("Acme", "Linen shirt")
            .option(NewProductOption.of("M", Money.of(1), 1).externalId("LS-M-7")));
    add(NewProduct.named("Plate", Money.of(1), 1));

    assertThat(productsNamed("shirt acme")).contains("Linen").doesNotContain("Plate");
    assertThat(productsNamed("ls-m")).contains("Linen").doesNotContain("Plate");
    assertThat(shop.text("find?q=ls-m")).contains("Linen");
    assertThat(productsNamed("x".repeat(65))).contains("None.").doesNotContain("Error");
    assertThat(shop.text("find?q=" + "x".repeat(65))).contains("Nothing found");
  }

  @Test
  void lowStockLeadsWithSoldOutAndLowOptions() throws Exception {
    Product shirt =
        add(
            NewProduct.named("Shirt")
                .option("L", Money.of(1), 1)
                .option("M", Money.of(1), 1)
                .option("S", Money.of(1), 0));
    shop.engine.catalog().setForSale(shirt.option("S").id(), false).orElseThrow();
    Product candle = add(NewProduct.named("Candle", Money.of(1), 300));
    Checkout cart = Checkout.by(shop.customer("Ada", 9));
    shop.engine.orders().checkout(cart.item(shirt.option("M").id(), 1)).orElseThrow();
    shop.advanceTime(Duration.ofDays(2));
    shop.engine.orders().checkout(cart.item(candle.onlyOption().id(), 1)).orElseThrow();

    String page = shop.text("");

    assertThat(page.substring(page.indexOf("Low stock")))
        .containsSubsequence("|Shirt, M|0|", "|Shirt, L|1|")
        .doesNotContain("Candle", "Shirt, S");
  }

  @Test
  void longLowStockLinksToAllItsProducts() throws Exception {
    for (int i = 10; i < 21; i++) {
      add(NewProduct.named("Cup " + i, Money.of(1), 0));
    }
    add(NewProduct.named("Candle", Money.of(1), 300));

    assertThat(shop.text(ConsoleFixture.linkOf(shop.page(""), "More")))
        .contains("Cup 10", "Cup 20")
        .doesNotContain("Candle");
  }

  @Test
  void issuedCouponsAreShownByNameOrCode() throws Exception {
    UserId ada = shop.customer("Ada", 0);
    Coupons coupons = shop.engine.coupons();
    IssuedCoupon issued =
        coupons.issue(create(NewCoupon.percent(5, 9).named("Spring")).id(), ada).orElseThrow();
    coupons.issue(create(NewCoupon.percent(5, 9).externalId("WELCOME")).id(), ada).orElseThrow();

    assertThat(shop.text(EntityType.CUSTOMER.url(ada.value())))
        .contains("|Spring|Unused|", "|WELCOME|Unused|");
    assertThat(shop.text(EntityType.ISSUED_COUPON.url(issued.id().value())))
        .contains("|Coupon|Spring|");
  }

  @Test
  void externalIdOfAnOptionIsCalledSku() throws Exception {
    ProductOptionId mug = shop.mug(1);
    shop.engine.catalog().changeOptionExternalId(mug, "MUG").orElseThrow();

    assertThat(shop.text(EntityType.OPTION.url(mug.value()))).contains("|Option|ID|SKU|");
    assertThat(shop.text("act?do=option-external-id&id=" + mug))
        .contains("|SKU|MUG|", "New SKU")
        .doesNotContainIgnoringCase("external ID");
  }

  @ParameterizedTest
  @CsvSource({"en, Low stock", "ko, 곧 품절"})
  void lowStockListNamesTheLowOptions(String language, String column) throws Exception {
    Money price = Money.of(1);
    Product anorak =
        add(
            NewProduct.named("Anorak")
                .option("S", price, 0)
                .option("M", price, 88)
                .option("L", price, 2)
                .option("XL", price, 1));
    shop.engine.catalog().setForSale(anorak.option("XL").id(), false).orElseThrow();
    shop.language = language;

    String page = shop.page("products?stock=low");

    assertThat(ConsoleFixture.textOf(page))
        .contains("|" + column + "|Anorak|")
        .endsWith("|91|S: 0|L: 2|");
    assertThat(ConsoleFixture.linkOf(page, "L: 2"))
        .isEqualTo(EntityType.OPTION.url(anorak.option("L").id().value()));
  }

  @ParameterizedTest
  @CsvSource({
    // orders, units per order, minutes since, cancelled, low
    "1, 2, 0, false, false",
    "1, 2, 30, false, false",
    "1, 20, 0, false, false",
    "4, 1, 0, false, false",
    "5, 1, 0, true, false",
    "5, 1, 0, false, true",
    "5, 1, 30, false, true",
    "5, 1, 180, false, false",
    "1, 30, 180, false, true"
  })
  void fewOrdersAreNotExtrapolatedToADay(
      int orders, int units, int minutes, boolean cancelsOne, boolean isLow) throws Exception {
    ProductOptionId cap = add(NewProduct.named("Cap", Money.of(1), 42)).onlyOption().id();
    Checkout cart = Checkout.by(shop.customer("Ada", 99)).item(cap, units);
    List<Order> sold =
        Stream.generate(() -> shop.engine.orders().checkout(cart).orElseThrow())
            .limit(orders)
            .toList();
    if (cancelsOne) {
      shop.engine.orders().cancel(sold.get(0).id()).orElseThrow();
    }
    shop.advanceTime(Duration.ofMinutes(minutes));

    String page = shop.page("");

    assertThat(page.substring(page.indexOf("Low stock")).contains("Cap")).isEqualTo(isLow);
  }
}
