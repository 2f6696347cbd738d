package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.examples.shop.ShopSettings.OptionSettings;
import io.orderingengine.examples.shop.ShopSettings.ProductSettings;
import io.orderingengine.value.Money;
import jakarta.annotation.PostConstruct;
import org.springframework.stereotype.Component;

/**
 * Adds the products and options of {@code shop.yml} that the catalog lacks. The idempotency keys
 * let several servers start at once.
 */
@Component
final class ProductLoader {
  private final Catalog catalog;
  private final ShopSettings settings;

  ProductLoader(OrderingEngine engine, ShopSettings settings) {
    this.catalog = engine.catalog();
    this.settings = settings;
  }

  @PostConstruct
  void load() {
    for (ProductSettings listed : settings.products()) {
      try {
        load(listed);
      } catch (RuntimeException e) {
        throw new IllegalStateException(
            "cannot add the product " + listed.id() + " of shop.yml", e);
      }
    }
  }

  private void load(ProductSettings listed) {
    Product product = catalog.findByExternalId(listed.id()).orElseGet(() -> add(listed));
    for (OptionSettings option : listed.options()) {
      if (product.options().stream().noneMatch(known -> known.value().equals(option.value()))) {
        catalog.addOption(product.id(), option(option), "option-" + option.sku()).orElseThrow();
      }
    }
  }

  private Product add(ProductSettings listed) {
    NewProduct product = NewProduct.named(listed.name()).externalId(listed.id());
    for (OptionSettings option : listed.options()) {
      product = product.option(option(option));
    }
    return catalog.add(product, "product-" + listed.id()).orElseThrow();
  }

  private NewProductOption option(OptionSettings listed) {
    Money price = Money.of(listed.price(), settings.currency());
    return NewProductOption.of(listed.value(), price, listed.stock()).externalId(listed.sku());
  }
}
