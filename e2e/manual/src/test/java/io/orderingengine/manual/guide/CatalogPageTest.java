package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.PriceChanged;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.RejectedException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/guide/catalog.md. */
@ExtendWith(OrderingEngineExtension.class)
final class CatalogPageTest {
  private final OrderingEngine engine;
  private final UserId ada;
  private final Catalog catalog;
  private final Product shirt;
  private final ProductOptionId smallId;
  private final ProductOptionId largeId;
  private final List<String> lines = new ArrayList<>();

  CatalogPageTest(TestShop shop) {
    engine = shop.engine();
    ada = shop.user("Ada", 100_000).id();
    // tag::add[]
    Catalog catalog = engine.catalog();
    NewProduct shirts = NewProduct.of("Acme", "Shirt").option("S", Money.of(2_000), 50);
    Product shirt = catalog.add(shirts).orElseThrow();
    ProductOptionId smallId = shirt.option("S").id();

    NewProductOption size = NewProductOption.of("L", Money.of(2_200), 30).externalId("SHIRT-L");
    ProductOptionId largeId = catalog.addOption(shirt.id(), size).orElseThrow().id();
    // end::add[]
    this.catalog = catalog;
    this.shirt = shirt;
    this.smallId = smallId;
    this.largeId = largeId;
  }

  @Test
  void orderKeepsItsNameAndPrice() {
    Order order = buy(smallId, 1).orElseThrow();
    // tag::change[]
    catalog.rename(shirt.id(), "T-shirt").orElseThrow();
    catalog.changeBrand(shirt.id(), "Apex").orElseThrow();
    catalog.renameOption(smallId, "small").orElseThrow();
    catalog.changePrice(smallId, Money.of(1_800)).orElseThrow();
    // end::change[]
    assertThat(engine.orders().find(order.id())).contains(order);
    Order later = buy(smallId, 1).orElseThrow();
    assertThat(later.items().get(0).name()).isEqualTo("Apex T-shirt, small");
    assertThat(later.paymentAmount()).isEqualTo(Money.of(1_800));
  }

  @Test
  void outdatedPriceIsRejected() {
    Money shown = Money.of(2_000);
    catalog.compareAndSetPrice(smallId, shown, Money.of(2_500)).orElseThrow();

    assertThat(catalog.compareAndSetPrice(smallId, shown, Money.of(1_500)).rejection())
        .containsInstanceOf(PriceChanged.class);
    Checkout cart = Checkout.by(ada).item(smallId, 1).expectPayment(shown);
    assertThat(engine.orders().checkout(cart).rejection())
        .containsInstanceOf(PaymentAmountChanged.class);
  }

  @Test
  void takingOptionOffSaleStopsOnlyNewOrders() {
    Order placed = engine.orders().place(Checkout.by(ada).item(smallId, 1)).orElseThrow();
    // tag::sale[]
    catalog.setForSale(smallId, false).orElseThrow();
    // end::sale[]
    assertThat(buy(smallId, 1).rejection()).contains(new NotForSale(smallId));
    engine.orders().pay(placed.id()).orElseThrow();
    engine.orders().ship(placed.id()).orElseThrow();
  }

  @Test
  void storefrontShowsTheLowestPriceThatCanBeOrdered() {
    NewProduct mug =
        NewProduct.named("Mug").option("red", Money.of(999), 0).option("blue", Money.of(1_999), 1);
    catalog.add(mug).orElseThrow();
    // tag::decimal[]
    Currency dollars = Currency.getInstance("USD");
    Money price = Money.of(new BigDecimal("19.99"), dollars); // 1,999 cents
    BigDecimal shown = price.toDecimal(dollars); // 19.99
    // end::decimal[]
    // tag::storefront[]
    ProductQuery mugs =
        ProductQuery.all()
            .containing("mug")
            .forSale()
            .stockAtLeast(1)
            .sortedBy(ProductSort.LOWEST_PRICE)
            .page(1, 20);
    ProductPage page = catalog.search(mugs);
    for (ProductMatch match : page.matches()) {
      show(match.product().name() + " from " + match.lowestPrice().toDecimal(dollars));
    }
    show("Page " + page.number() + " of " + page.pageCount());
    // end::storefront[]
    assertThat(lines).containsExactly("Mug from " + shown, "Page 1 of 1");
  }

  private void show(String line) {
    lines.add(line);
  }

  @Test
  void simpleProductIsFoundByItsSku() {
    // tag::simple[]
    NewProductOption only = NewProductOption.only(Money.of(1_999), 40).externalId("MUG");
    Product mug = catalog.add(NewProduct.named("Mug").option(only)).orElseThrow();
    // end::simple[]
    // tag::skus[]
    Map<String, ProductOption> bySku = catalog.findOptionsByExternalId(List.of("MUG", "SHIRT-L"));
    // end::skus[]
    assertThat(bySku).containsEntry("MUG", mug.onlyOption()).hasSize(2);
  }

  @Test
  void limitCoversItsGroupUntilLifted() {
    // tag::limit[]
    catalog
        .limitPerCustomer(List.of(smallId, largeId), 2)
        .orElseThrow(); // two shirts, whichever size
    // end::limit[]
    buy(smallId, 2).orElseThrow();
    assertThat(buy(largeId, 1).rejection()).containsInstanceOf(CustomerLimitReached.class);

    catalog.liftLimit(List.of(smallId, largeId)).orElseThrow();
    buy(largeId, 1).orElseThrow();
  }

  @Test
  void bestSellersCountAllOptionsOfAProduct() {
    buy(smallId, 2).orElseThrow();
    buy(largeId, 1).orElseThrow();
    // tag::best[]
    List<BestSeller> topTen = catalog.bestSellers(Duration.ofDays(7), 10);
    // end::best[]
    assertThat(topTen).extracting(BestSeller::units).containsExactly(3L);
  }

  @Test
  void newOptionCanHaveLimit() {
    NewProductOption limited = NewProductOption.of("XL", Money.of(2_400), 9).perCustomer(2);
    ProductOptionId id = catalog.addOption(shirt.id(), limited).orElseThrow().id();

    assertThat(buy(id, 3).rejection()).contains(new CustomerLimitReached(id, 3, 2));
  }

  @Test
  void externalIdIdentifiesOneOption() {
    // tag::sku[]
    ProductOption found = catalog.findOptionByExternalId("SHIRT-L").orElseThrow();
    // end::sku[]
    assertThat(found.id()).isEqualTo(largeId);
    NewProductOption duplicate = NewProductOption.of("XL", Money.ZERO, 1).externalId("SHIRT-L");
    assertThat(catalog.addOption(shirt.id(), duplicate).rejection())
        .containsInstanceOf(ExternalIdTaken.class);
  }

  private ProductOption moveSku(ProductId poloId) {
    // tag::move[]
    ProductOption old = catalog.setForSale(largeId, false).orElseThrow();
    catalog.changeOptionExternalId(largeId, null).orElseThrow(); // frees SHIRT-L
    NewProductOption size = NewProductOption.of("L", old.price(), old.stock());
    ProductOption right = catalog.addOption(poloId, size.externalId("SHIRT-L")).orElseThrow();
    // end::move[]
    return right;
  }

  @Test
  void skuMovesToAnotherProductWhileOrdersStay() {
    Order order = buy(largeId, 2).orElseThrow();
    Product polo = catalog.add(NewProduct.named("Polo", Money.of(3_000), 1)).orElseThrow();
    assertThatThrownBy(() -> moveSku(ProductId.of(404_404))).isInstanceOf(RejectedException.class);
    assertThat(buy(largeId, 1).rejection()).contains(new NotForSale(largeId));

    ProductOption right = moveSku(polo.id());
    assertThat(catalog.findOptionByExternalId("SHIRT-L")).contains(right);
    assertThat(buy(largeId, 1).rejection()).contains(new NotForSale(largeId));
    engine.orders().ship(order.id()).orElseThrow();
    assertThat(catalog.stockLevel(right.id()).orElseThrow().onHand()).isEqualTo(28);
  }

  private Outcome<Order> buy(ProductOptionId option, long units) {
    return engine.orders().checkout(Checkout.by(ada).item(option, units));
  }
}
