package io.orderingengine.spring.console.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.value.Money;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MoneyFormatTest {
  private static MoneyFormat format(String currency) {
    return new MoneyFormat(currency.equals("none") ? null : Currency.getInstance(currency));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      USD|38|3800
      USD|38.5|3850
      USD|.50|50
      USD|$38|3800
      USD|38 usd|3800
      USD|38,00|3800
      USD|３８．００|3800
      USD|＄３８|3800
      USD|1,200|120000
      USD|1,200.50|120050
      USD|1.200,50|120050
      USD|1 200,50|120050
      USD|1.200.000|120000000
      CHF|1'200.50|120050
      CAD|$38|3800
      EUR|38,00 €|3800
      KRW|38,000|38000
      KRW|￦38,000|38000
      KRW|38000원|38000
      JPY|￥3,800|3800
      KWD|0.500|500
      KWD|0,5|500
      KWD|1,200.500|1200500
      none|3,800|3800
      """)
  void unambiguousAmountIsParsed(String currency, String text, long amount) {
    assertThat(format(currency).parse(text, Locale.ENGLISH)).contains(Money.of(amount));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      USD|1.200
      USD|0,500
      USD|38.001
      USD|1,200,50
      USD|1,2,3
      USD|€38
      USD|-38
      USD|1e3
      USD|10²
      USD|$
      USD|""
      USD|99999999999999999999
      KRW|38.000
      KRW|38.5
      KWD|0,500
      KWD|1,200
      none|38.00
      none|$38
      """)
  void ambiguousOrInvalidAmountIsRejected(String currency, String text) {
    assertThat(format(currency).parse(text, Locale.ENGLISH)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"USD", "EUR", "KRW", "JPY", "KWD", "CLF", "CHF", "none"})
  void formattedAmountParsesToSameValue(String currency) {
    MoneyFormat format = format(currency);
    var random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      Money amount = Money.of(random.nextLong(Long.MAX_VALUE) >> random.nextInt(63));
      assertThat(
              List.of(
                  format.plain(amount),
                  format.format(amount, Locale.ENGLISH),
                  format.format(amount, Locale.KOREAN)))
          .allSatisfy(
              text -> assertThat(format.parse(text, Locale.ENGLISH)).as(text).contains(amount));
    }
  }
}
