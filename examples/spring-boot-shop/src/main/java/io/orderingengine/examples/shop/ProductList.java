package io.orderingengine.examples.shop;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.examples.shop.ShopSettings.OptionSettings;
import io.orderingengine.examples.shop.ShopSettings.ProductSettings;
import io.orderingengine.value.Money;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.util.Assert;

/** Checks the products of {@code shop.yml}, and converts them to the engine's inputs. */
final class ProductList {
  private final ShopSettings settings;
  private final Set<String> seen = new HashSet<>();

  private ProductList(ShopSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns all products by their ids, or throws an exception that names the first wrong product.
   */
  static Map<String, NewProduct> of(ShopSettings settings) {
    var list = new ProductList(settings);
    Map<String, NewProduct> products = new LinkedHashMap<>();
    for (ProductSettings listed : settings.products()) {
      try {
        products.put(listed.id(), list.product(listed));
      } catch (IllegalArgumentException e) {
        throw mistake(listed.id(), listed.name(), e);
      }
    }
    return products;
  }

  /** Has no cause, so that the last message of the stack trace names the product. */
  static IllegalArgumentException mistake(String id, String name, RuntimeException problem) {
    return new IllegalArgumentException(
        "shop.yml, product %s (%s): %s".formatted(id, name, problem.getMessage()));
  }

  private NewProduct product(ProductSettings listed) {
    Assert.hasText(listed.id(), "it needs an id");
    requireNew("the id '" + listed.id() + "'");
    NewProduct product = NewProduct.named(listed.name()).externalId(listed.id());
    if (listed.options().isEmpty()) {
      return product.option(
          option(new OptionSettings("", listed.sku(), listed.price(), listed.stock())));
    }
    Assert.isTrue(
        (listed.sku() + listed.price() + listed.stock()).isEmpty(),
        "it has options, so each sku, price and stock belongs to an option");
    for (OptionSettings option : listed.options()) {
      Assert.isTrue(
          !option.value().isEmpty() && !option.sku().isEmpty(),
          "each option needs a value and a sku");
      requireNew("the value '" + option.value() + "' of " + listed.id());
      product = product.option(option(option));
    }
    return product;
  }

  private NewProductOption option(OptionSettings listed) {
    Assert.isTrue(
        !listed.price().isEmpty() && !listed.stock().isEmpty(), "a price or a stock is missing");
    Money price = settings.money("price", listed.price());
    long stock = stock(listed.stock());
    NewProductOption option =
        listed.value().isEmpty()
            ? NewProductOption.only(price, stock)
            : NewProductOption.of(listed.value(), price, stock);
    if (listed.sku().isEmpty()) {
      return option;
    }
    requireNew("the sku '" + listed.sku() + "'");
    return option.externalId(listed.sku());
  }

  private static long stock(String typed) {
    if (typed.equalsIgnoreCase("unlimited")) {
      return NewProductOption.UNLIMITED;
    }
    Assert.isTrue(
        typed.matches("\\d{1,16}"),
        "write the stock '" + typed + "' with digits only, or write unlimited");
    return Long.parseLong(typed);
  }

  private void requireNew(String what) {
    Assert.isTrue(seen.add(what), what + " is listed twice");
  }
}
