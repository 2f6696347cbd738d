package io.orderingengine.examples.shop;

import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * The settings that {@code application.properties} and {@code shop.yml} explain. A text that is not
 * set is empty.
 */
@ConfigurationProperties(prefix = "shop", ignoreUnknownFields = false)
public record ShopSettings(
    String name,
    Currency currency,
    @DefaultValue("") String delivery,
    BigDecimal taxPercent,
    Boolean taxIncluded,
    @DefaultValue List<String> countries,
    @DefaultValue("") String staffPassword,
    @DefaultValue List<ProductSettings> products) {

  public ShopSettings {
    Assert.hasText(name, "shop.yml needs a name");
    Objects.requireNonNull(currency, "shop.yml needs a currency");
    Objects.requireNonNull(taxPercent, "shop.yml needs a tax-percent");
    Assert.isTrue(
        taxIncluded != null || taxPercent.signum() == 0,
        "shop.yml needs tax-included: true if your prices include the tax, or false if the cart adds it");
    taxIncluded = Objects.requireNonNullElse(taxIncluded, false);
    Assert.isTrue(
        countries.stream().noneMatch(country -> country.matches("-.*|.*;.*")),
        "shop.yml: write the countries like [Germany, Austria]");
  }

  public Money deliveryFee() {
    return money("delivery fee", delivery);
  }

  /**
   * Parses an amount. Refuses 1.200, which can mean 1200, unless the currency has three decimals.
   */
  Money money(String what, String typed) {
    boolean isAmbiguous =
        typed.matches("[1-9]\\d{0,2}\\.\\d{3}") && currency.getDefaultFractionDigits() != 3;
    if (isAmbiguous || !typed.matches("\\d+(\\.\\d+)?")) {
      throw new IllegalArgumentException(
          "write the %s '%s' like 1200 or 12.50: no comma, and no thousands separator"
              .formatted(what, typed));
    }
    return Money.of(new BigDecimal(typed), currency);
  }

  /**
   * A product to sell. It has either options, or a price, a stock and an optional SKU of its own.
   */
  public record ProductSettings(
      @DefaultValue("") String id,
      @DefaultValue("") String name,
      @DefaultValue("") String sku,
      @DefaultValue("") String price,
      @DefaultValue("") String stock,
      @DefaultValue List<OptionSettings> options) {}

  /** A size or style of a product. */
  public record OptionSettings(
      @DefaultValue("") String value,
      @DefaultValue("") String sku,
      @DefaultValue("") String price,
      @DefaultValue("") String stock) {}
}
