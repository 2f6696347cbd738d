package io.orderingengine.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.InvalidArgumentException;
import java.math.BigDecimal;
import java.util.Currency;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoneyTest {
  private static final Money MAX = Money.of(Long.MAX_VALUE);

  @Test
  void arithmeticIsExact() {
    assertThat(Money.of(2).plus(Money.of(3))).isEqualTo(Money.of(5));
    assertThat(Money.of(2).minus(Money.of(3))).isEqualTo(Money.of(-1));
    assertThat(Money.of(2).times(3)).isEqualTo(Money.of(6));
    assertThat(Money.of(-1).isNegative()).isTrue();
    assertThat(Money.ZERO.isPositive()).isFalse();
    assertThat(Money.of(1)).isGreaterThan(Money.ZERO);
  }

  @Test
  void overflowThrowsArithmeticException() {
    assertThatThrownBy(() -> MAX.plus(Money.of(1))).isInstanceOf(ArithmeticException.class);
    assertThatThrownBy(() -> Money.of(Long.MIN_VALUE).minus(Money.of(1)))
        .isInstanceOf(ArithmeticException.class);
    assertThatThrownBy(() -> MAX.times(2)).isInstanceOf(ArithmeticException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "19.99, USD, 1999, 19.99",
    "19.990, USD, 1999, 19.99",
    "1E+3, USD, 100000, 1000.00",
    "-0.01, EUR, -1, -0.01",
    "0E+999999999, USD, 0, 0.00",
    "1900.0, KRW, 1900, 1900",
    "1.234, KWD, 1234, 1.234",
    "7, XAU, 7, 7",
    "92233720368547758.07, USD, 9223372036854775807, 92233720368547758.07",
    "-92233720368547758.08, USD, -9223372036854775808, -92233720368547758.08"
  })
  void decimalsConvertExactly(BigDecimal amount, Currency currency, long minorUnits, String back) {
    assertThat(Money.of(amount, currency)).isEqualTo(Money.of(minorUnits));
    assertThat(Money.of(minorUnits).toDecimal(currency)).hasToString(back);
  }

  @ParameterizedTest
  @CsvSource({
    "19.999, USD, at most 2 decimals", "-0.001, USD, at most 2 decimals",
    "0.5, KRW, at most 0 decimals", "0.5, XAU, at most 0 decimals",
    "1E-2147483647, USD, at most 2 decimals", "1E+2147483647, USD, must fit",
    "92233720368547758.08, USD, must fit", "-92233720368547758.09, USD, must fit"
  })
  void decimalsAreNeverRounded(BigDecimal amount, Currency currency, String cause) {
    assertThatThrownBy(() -> Money.of(amount, currency))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContainingAll(cause, currency.toString(), amount.toString());
  }
}
