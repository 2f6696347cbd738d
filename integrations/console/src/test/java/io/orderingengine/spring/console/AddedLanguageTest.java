package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spring.console.internal.text.Languages;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import java.nio.charset.Charset;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;

/** Tests the partial German translation in this module's test resources. */
final class AddedLanguageTest {
  private final ConsoleFixture shop =
      new ConsoleFixture(InMemoryStore.create(), new MoneyFormat(Currency.getInstance("EUR")));

  private final Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(18_246_31), 1);

  private String plainText(String page) {
    return textOf(page).replace('\u00a0', ' ');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "de-AT,de;q=0.9,en;q=0.8|de|Bestellung|18.246,31 €",
        "fr,de;q=0.5|de|Bestellung|18.246,31 €",
        "fr|en|Order|€18,246.31",
        "en-GB,de;q=0.5|en|Order|€18,246.31",
        "de;q=0|en|Order|€18,246.31"
      })
  void textsAndAmountsFollowTheBrowser(
      String wishes, String language, String order, String amount) {
    shop.language = wishes;

    String page = shop.orderPage(shop.engine.orders().place(cart).orElseThrow().id());

    assertThat(page).contains("lang=\"" + language + "\"").doesNotContain("<b>\"&\"</b>");
    assertThat(plainText(page)).contains("|" + order + " ", amount, "Record payment");
  }

  @Test
  void slipsAreTranslatedAndBrokenTextsFallBack() throws Exception {
    shop.payByCard(cart, "pi_1");
    shop.language = "de";

    assertThat(plainText(shop.page("packing-slips")))
        .contains(
            "Bestellung", "Nr. <b>\"&\"</b>", Message.SLIP_COUNT.in(Locale.ENGLISH, 1), "|Back|");
    assertThat(Message.CORRECT_DONE.in(Locale.GERMAN, "5 €"))
        .isEqualTo("The payment was corrected to 5 €.");
    assertThat(Message.CORRECT_REVIEW.in(Locale.GERMAN, "a", "b", "c"))
        .isEqualTo("Statt b sind c eingegangen (a).");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"1.200|120000", "'1.200,50\u00a0€'|120050", "12,5|1250", "12.50|1250", "1,200|0"})
  void typedAmountIsReadAsTheLanguageWritesIt(String typed, long recorded) throws Exception {
    Order order = shop.engine.orders().place(cart).orElseThrow();
    shop.language = "de";
    String form = shop.page("act?do=confirm&id=" + order.id());

    shop.submitForm(shop.submitForm(form, "amount", typed), "amount", typed);

    assertThat(form).contains("value=\"18246,31\"");
    assertThat(shop.find(order).heldFromProviders()).isEqualTo(Money.of(recorded));
    assertThat(shop.page("orders.csv")).contains(",18246.31,");
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false",
    "UTF-8, true",
    "UTF-16LE, true",
    "UTF-16BE, true",
    "windows-1252, false"
  })
  void fileIsReadAsEditorsSaveIt(String encoding, boolean hasMark) {
    byte[] bytes =
        ((hasMark ? "\ufeff" : "") + "BACK = Zurück €\r\n").getBytes(Charset.forName(encoding));

    var languages = new Languages(List.of(file("de", bytes), file("de_CH", new byte[0])));

    assertThat(languages.text("BACK", Locale.forLanguageTag("de-CH"))).isEqualTo("Zurück €");
  }

  @Test
  void unreadableFileIsLeftOutAndARegionServesItsLanguage() {
    byte[] brokenEscape = {'A', '=', '\\', 'u', 'x'};
    var languages = new Languages(List.of(file("fr", brokenEscape), file("pt_BR", new byte[0])));

    assertThat(languages.choose(Locale.LanguageRange.parse("fr,pt;q=0.9")))
        .isEqualTo(Locale.forLanguageTag("pt-BR"));
  }

  private static Resource file(String language, byte[] bytes) {
    return new ByteArrayResource(bytes) {
      @Override
      public String getFilename() {
        return "messages_" + language + ".properties";
      }
    };
  }
}
