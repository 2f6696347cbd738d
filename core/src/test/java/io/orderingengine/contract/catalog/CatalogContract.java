package io.orderingengine.contract.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.StockOutOfRange;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests products, options, prices and stock adjustments. */
abstract class CatalogContract extends StoreContract {
  private static final ProductOptionId UNKNOWN = ProductOptionId.of(Long.MAX_VALUE);

  private Product mug() {
    return engine
        .catalog()
        .add(
            NewProduct.of("Acme", "Mug")
                .externalId("p-1")
                .option(NewProductOption.of("red", Money.of(400), 5).externalId("sku-red"))
                .option("blue", Money.ZERO, 0))
        .orElseThrow();
  }

  @Test
  void addedProductIsFoundByIdAndExternalId() {
    Product mug = mug();
    reopen();
    assertThat(engine.catalog().find(mug.id())).contains(mug);
    assertThat(engine.catalog().findByExternalId("p-1")).contains(mug);
    ProductOption red = mug.options().get(0);
    assertThat(engine.catalog().findOption(red.id())).contains(red);
    assertThat(engine.catalog().findOptionByExternalId("sku-red")).contains(red);
    assertThat(red)
        .isEqualTo(
            new ProductOption(
                red.id(),
                mug.id(),
                "red",
                Money.of(400),
                5,
                true,
                "sku-red",
                START,
                START,
                null,
                null));
    assertThat(mug.options()).extracting(ProductOption::value).containsExactly("red", "blue");
  }

  @Test
  void productWithoutBrandOrVariantsCanBeOrdered() {
    Product card =
        engine.catalog().add(NewProduct.named("Gift card", Money.of(9), 4)).orElseThrow();
    reopen();
    assertThat(engine.catalog().find(card.id())).contains(card);
    assertThat(card.brand()).isEmpty();
    ProductOption only = card.onlyOption();
    assertThat(only.value()).isEmpty();
    assertThat(engine.orders().checkout(cart(user(9), only.id(), 1)).isAccepted()).isTrue();
    assertThat(stock(only.id())).isEqualTo(3);
    assertThatThrownBy(mug()::onlyOption)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("Mug has 2 options: choose one");
  }

  /**
   * A product's only option can have an external id like any other option. Order items then show
   * only the product's name.
   */
  @Test
  void singleOptionProductCanHaveSku() {
    NewProductOption only = NewProductOption.only(Money.of(9), 4).externalId("sku-1");
    engine.catalog().add(NewProduct.named("Mug").option(only)).orElseThrow();
    ProductOptionId mug = engine.catalog().findOptionByExternalId("sku-1").orElseThrow().id();
    Order order = engine.orders().checkout(cart(user(9), mug, 1)).orElseThrow();
    assertThat(order.items().get(0).name()).isEqualTo("Mug");
  }

  @Test
  void unknownIdsAreNotFound() {
    assertThat(engine.catalog().find(ProductId.of(Long.MAX_VALUE))).isEmpty();
    assertThat(engine.catalog().findOption(UNKNOWN)).isEmpty();
    assertThat(engine.catalog().findByExternalId("p-9")).isEmpty();
    assertThat(engine.catalog().find(ProductId.of(user(0).value()))).isEmpty();
  }

  @Test
  void optionCanBeAddedToExistingProduct() {
    Product mug = mug();
    NewProductOption green = NewProductOption.of("green", Money.of(1), 2).externalId("sku-green");
    ProductOption added = engine.catalog().addOption(mug.id(), green, "k").orElseThrow();
    assertThat(engine.catalog().addOption(mug.id(), green, "k").orElseThrow()).isEqualTo(added);
    reopen();
    assertThat(engine.catalog().find(mug.id()).orElseThrow().options()).hasSize(3).contains(added);
    ProductId unknown = ProductId.of(Long.MAX_VALUE);
    assertRejected(
        () -> engine.catalog().addOption(unknown, NewProductOption.of("x", Money.of(1), 1)),
        new ProductNotFound(unknown));
  }

  @Test
  void renamingProductAffectsOnlyNewOrders() {
    UserId ada = user(100);
    Product mug =
        engine
            .catalog()
            .add(NewProduct.of("Acme", "Mug").option("red", Money.of(1), 9))
            .orElseThrow();
    ProductOptionId red = mug.onlyOption().id();
    Order before = engine.orders().checkout(cart(ada, red, 1)).orElseThrow();
    Product renamed = engine.catalog().rename(mug.id(), "Cup").orElseThrow();
    assertThat(renamed.name()).isEqualTo("Cup");
    ProductOptionId blue =
        engine
            .catalog()
            .addOption(mug.id(), NewProductOption.of("blue", Money.of(1), 9))
            .orElseThrow()
            .id();
    reopen();
    assertThat(engine.catalog().find(mug.id()).orElseThrow().name()).isEqualTo("Cup");
    Order after = engine.orders().checkout(cart(ada, red, 1).item(blue, 1)).orElseThrow();
    assertThat(names(before.id())).containsExactly("Acme Mug, red");
    assertThat(names(after.id())).containsExactly("Acme Cup, red", "Acme Cup, blue");
    ProductOptionId only =
        engine
            .catalog()
            .add(NewProduct.named("Book", Money.of(1), 1))
            .orElseThrow()
            .onlyOption()
            .id();
    assertThat(engine.orders().checkout(cart(ada, only, 1)).orElseThrow().items())
        .extracting(OrderItem::name)
        .containsExactly("Book");
    ProductId unknown = ProductId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.catalog().rename(unknown, "Cup"), new ProductNotFound(unknown));
  }

  @Test
  void changingBrandOrOptionNameAffectsOnlyNewOrders() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 9);
    ProductId mug = engine.catalog().findOption(red).orElseThrow().productId();
    Order before = engine.orders().checkout(cart(ada, red, 1)).orElseThrow();
    assertThat(engine.catalog().changeBrand(mug, "ACME").orElseThrow().brand()).isEqualTo("ACME");
    for (int i = 0; i < 2; i++) {
      assertThat(engine.catalog().renameOption(red, "ruby").orElseThrow().value())
          .isEqualTo("ruby");
    }
    reopen();
    Order after = engine.orders().checkout(cart(ada, red, 1)).orElseThrow();
    assertThat(names(before.id())).containsExactly("Acme Mug, red");
    assertThat(names(after.id())).containsExactly("ACME Mug, ruby");
    assertThat(StoreInvariants.rows(store.queries(), Table.EVENTS))
        .filteredOn(event -> event.type() == EventType.PRODUCT_RENAMED)
        .hasSize(2);
    ProductOptionId unknown = ProductOptionId.of(Long.MAX_VALUE);
    assertRejected(
        () -> engine.catalog().renameOption(unknown, "ruby"), new ProductOptionNotFound(unknown));
  }

  private List<String> names(OrderId order) {
    return engine.orders().find(order).orElseThrow().items().stream().map(OrderItem::name).toList();
  }

  @Test
  void duplicateExternalIdIsRejected() {
    Product mug = mug();
    long red = mug.options().get(0).id().value();
    assertRejected(
        () ->
            engine
                .catalog()
                .add(NewProduct.of("A", "B").externalId("p-1").option("x", Money.of(1), 1)),
        new ExternalIdTaken("p-1", "product", mug.id().value()));
    assertRejected(
        () ->
            engine
                .catalog()
                .addOption(
                    mug.id(), NewProductOption.of("x", Money.of(1), 1).externalId("sku-red")),
        new ExternalIdTaken("sku-red", "option", red));
  }

  @Test
  void priceChangeIsStoredAndIdempotent() {
    ProductOptionId red = mug().options().get(0).id();
    clock.advance(Duration.ofSeconds(5));
    ProductOption changed = engine.catalog().changePrice(red, Money.of(450)).orElseThrow();
    assertThat(changed.price()).isEqualTo(Money.of(450));
    assertThat(changed.modifiedAt()).isEqualTo(START.plusSeconds(5));
    clock.advance(Duration.ofSeconds(5));
    assertThat(engine.catalog().changePrice(red, Money.of(450)).orElseThrow()).isEqualTo(changed);
    reopen();
    assertThat(engine.catalog().findOption(red)).contains(changed);
    assertRejected(
        () -> engine.catalog().changePrice(UNKNOWN, Money.of(1)),
        new ProductOptionNotFound(UNKNOWN));
  }

  @Test
  void stockAdjustmentIsRejectedIfResultIsOutOfRange() {
    ProductOptionId red = mug().options().get(0).id();
    assertThat(engine.catalog().adjustStock(red, 7).orElseThrow().stock()).isEqualTo(12);
    assertThat(engine.catalog().adjustStock(red, -12).orElseThrow().stock()).isZero();
    assertRejected(() -> engine.catalog().adjustStock(red, -1), new OutOfStock(red, 1, 0));
    engine.catalog().adjustStock(red, NewProductOption.MAX_STOCK).orElseThrow();
    assertRejected(
        () -> engine.catalog().adjustStock(red, 1),
        new StockOutOfRange(red, NewProductOption.MAX_STOCK, 1));
    assertRejected(
        () -> engine.catalog().adjustStock(UNKNOWN, 1), new ProductOptionNotFound(UNKNOWN));
  }

  @Test
  void optionCannotBeOrderedWhenNotOnSale() {
    ProductOptionId red = option(10, 5);
    assertThat(engine.catalog().setForSale(red, false).orElseThrow().forSale()).isFalse();
    reopen();
    Checkout cart = cart(user(99), red, 1);
    assertRejected(() -> engine.orders().checkout(cart), new NotForSale(red));
    engine.catalog().setForSale(red, true).orElseThrow();
    assertThat(engine.orders().checkout(cart).isAccepted()).isTrue();
    assertRejected(
        () -> engine.catalog().setForSale(UNKNOWN, true), new ProductOptionNotFound(UNKNOWN));
  }

  @Test
  void optionCanStartOffSale() {
    NewProductOption onSale = NewProductOption.of("red", Money.of(10), 5);
    NewProductOption later = onSale.forSale(false);
    Product product = engine.catalog().add(NewProduct.named("Mug").option(later)).orElseThrow();
    String key = product.id() + "/second";
    ProductOption second = engine.catalog().addOption(product.id(), later, key).orElseThrow();
    reopen();

    for (ProductOption option : List.of(product.onlyOption(), second)) {
      Checkout cart = cart(user(99), option.id(), 1);
      assertRejected(() -> engine.orders().checkout(cart), new NotForSale(option.id()));
      engine.catalog().setForSale(option.id(), true).orElseThrow();
      assertThat(engine.orders().checkout(cart).isAccepted()).isTrue();
    }
    assertRejected(() -> engine.catalog().addOption(product.id(), onSale, key), new KeyReused(key));
  }

  @Test
  void catalogChangeIsAppliedOnceWhenRetriedWithSameKey() {
    ProductOptionId red = option(10, 5);
    String key = "delivery-9";
    engine.catalog().adjustStock(red, 3, key).orElseThrow();

    engine.catalog().setForSale(red, false, key).orElseThrow();
    reopen();
    assertThat(engine.catalog().adjustStock(red, 3, key).orElseThrow().stock()).isEqualTo(8);
    assertThat(engine.catalog().setForSale(red, false, key).isAccepted()).isTrue();
    assertRejected(() -> engine.catalog().adjustStock(red, 4, key), new KeyReused(key));
    assertRejected(() -> engine.catalog().setForSale(red, true, key), new KeyReused(key));
  }

  @Test
  @Tag("storage")
  void productsArePaginated() {
    List<Product> added = List.of(mug(), soap("soap"), soap("more soap"));
    Page<Product> first = engine.catalog().page(PageRequest.oldestFirst(2));
    assertThat(first.items()).isEqualTo(added.subList(0, 2));
    Page<Product> second = engine.catalog().page(first.next().orElseThrow());
    assertThat(second.items()).isEqualTo(added.subList(2, 3));
    assertThat(second.next()).isEmpty();
  }

  private Product soap(String name) {
    clock.advance(Duration.ofSeconds(1));
    NewProduct soap = NewProduct.of("Acme", name).option("one", Money.of(1), 1);
    return engine.catalog().add(soap).orElseThrow();
  }
}
