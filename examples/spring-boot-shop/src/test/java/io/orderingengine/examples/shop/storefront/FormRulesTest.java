package io.orderingengine.examples.shop.storefront;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.examples.shop.ShopSettings;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FormRulesTest {
  private final FormRules everywhere =
      new FormRules(
          new ShopSettings(
              "Acme",
              Currency.getInstance("USD"),
              "4",
              BigDecimal.ONE,
              false,
              List.of(),
              "",
              List.of()));

  @Test
  void shopWithoutAListOffersAllCountriesAndNoOthers() {
    assertThat(everywhere.countries()).contains("Germany", "South Korea").hasSizeGreaterThan(200);
    assertThatThrownBy(() -> everywhere.check(Map.of("country", "Narnia")))
        .isInstanceOf(CustomerException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"United States", "germany", "US", "USA", "UK", "Deutschland"})
  void olderFormsMayNameACountryInOtherWays(String country) {
    assertThatCode(() -> everywhere.check(Map.of("country", country))).doesNotThrowAnyException();
  }
}
