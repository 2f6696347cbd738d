package io.orderingengine.examples.shop.storefront;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.shop.ShopSettings;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CountriesTest {
  private final Countries everywhere =
      new Countries(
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
    assertThat(everywhere.offered()).contains("Germany", "South Korea").hasSizeGreaterThan(200);
    assertThat(everywhere.accepts("Narnia")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"United States", "germany", "US", "USA", "UK", "Deutschland"})
  void scriptMayNameACountryInOtherWays(String country) {
    assertThat(everywhere.accepts(country)).isTrue();
  }
}
