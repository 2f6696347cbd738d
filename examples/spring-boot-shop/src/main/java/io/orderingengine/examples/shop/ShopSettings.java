package io.orderingengine.examples.shop;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The settings that {@code application.properties} and {@code shop.yml} explain. */
@ConfigurationProperties(prefix = "shop", ignoreUnknownFields = false)
public record ShopSettings(
    String name,
    Currency currency,
    BigDecimal delivery,
    BigDecimal taxPercent,
    @DefaultValue("") String staffPassword,
    @DefaultValue List<ProductSettings> products) {

  public ShopSettings {
    requireDistinct("product id", products.stream().map(ProductSettings::id).toList());
  }

  private static void requireDistinct(String what, List<String> values) {
    Set<String> seen = new HashSet<>();
    for (String value : values) {
      if (!seen.add(value)) {
        throw new IllegalArgumentException("the %s '%s' is listed twice".formatted(what, value));
      }
    }
  }

  /** A product to sell. */
  public record ProductSettings(String id, String name, List<OptionSettings> options) {
    public ProductSettings {
      Objects.requireNonNull(id, "a product needs an id");
      Objects.requireNonNull(name, "a product needs a name");
      Objects.requireNonNull(options, "a product needs options");
      requireDistinct("option of " + id, options.stream().map(OptionSettings::value).toList());
    }
  }

  /** A size or style of a product. */
  public record OptionSettings(String value, String sku, BigDecimal price, Long stock) {
    public OptionSettings {
      Objects.requireNonNull(value, "an option needs a value");
      Objects.requireNonNull(sku, "an option needs a sku");
      Objects.requireNonNull(price, "an option needs a price");
      Objects.requireNonNull(stock, "an option needs a stock");
    }
  }
}
