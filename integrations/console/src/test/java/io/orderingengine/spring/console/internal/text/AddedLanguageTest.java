package io.orderingengine.spring.console.internal.text;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.value.Money;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;

/** Tests the partial translations in this module's test resources. */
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
  @ValueSource(strings = {"", "\ufeff"})
  void fileIsReadAsUtf8(String byteOrderMark) {
    byte[] bytes = (byteOrderMark + "BACK = Zurück €\r\n").getBytes(UTF_8);

    var languages = new Languages(List.of(file("de", bytes), file("de_CH", new byte[0])));

    assertThat(languages.text("BACK", Locale.forLanguageTag("de-CH"))).isEqualTo("Zurück €");
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1250", "ISO-8859-2", "UTF-16"})
  void fileInAnotherEncodingIsNamedAndLeftOut(String encoding) {
    Resource polish = file("pl", "BACK = Zamówień ilość".getBytes(Charset.forName(encoding)));
    var log = new ByteArrayOutputStream();
    var handler = new StreamHandler(log, new SimpleFormatter());
    Logger logger = Logger.getLogger("io.orderingengine.console");
    logger.addHandler(handler);
    try {
      assertThat(new Languages(List.of(polish)).choose(Locale.LanguageRange.parse("pl")))
          .isEqualTo(Locale.ENGLISH);
    } finally {
      logger.removeHandler(handler);
      handler.close();
    }
    assertThat(log.toString(UTF_8)).contains("messages_pl.properties", "save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zh_Hans zh_Hant|zh-TW,zh;q=0.9|zh_Hant",
        "zh_Hans zh_Hant|zh-HK|zh_Hant",
        "zh_Hant zh_Hans|zh-CN,zh;q=0.9|zh_Hans",
        "zh zh_TW|zh-Hant|zh_TW",
        "zh_CN zh_TW|zh-HK,zh;q=0.9|zh_TW",
        "zh_Hans|zh-TW,zh;q=0.9,en;q=0.8|Back",
        "zh_Hans|zh|zh_Hans",
        "pt_BR|pt-PT,pt;q=0.9,en;q=0.8|pt_BR",
        "no|nb-NO|no",
        "de|*|Back"
      })
  void browserGetsItsLanguageInItsScript(String names, String wishes, String chosen) {
    var languages =
        new Languages(
            Stream.of(names.split(" "))
                .map(name -> file(name, ("BACK = " + name).getBytes(UTF_8)))
                .toList());

    assertThat(languages.text("BACK", languages.choose(Locale.LanguageRange.parse(wishes))))
        .isEqualTo(chosen);
  }

  @Test
  void missingTextOfARegionComesFromItsScript() {
    var languages =
        new Languages(
            List.of(
                file("zh", "BACK = 后退".getBytes(UTF_8)),
                file("zh_Hant", "BACK = 後退".getBytes(UTF_8)),
                file("zh_TW", new byte[0])));

    assertThat(languages.text("BACK", Locale.TAIWAN)).isEqualTo("後退");
  }

  @ParameterizedTest
  @CsvSource({"ar-EG, true", "de, false", "ko, false", "he, false"})
  void pageHasTheDirectionOfTheLanguageThatItShows(String wish, boolean isRightToLeft) {
    shop.language = wish;

    assertThat(shop.page("orders").contains("dir=\"rtl\"")).isEqualTo(isRightToLeft);
  }

  @ParameterizedTest
  @ValueSource(strings = {"he", "fa", "ur-PK", "ps", "pa-Arab"})
  void otherLanguagesAreWrittenFromRightToLeftToo(String language) {
    assertThat(Languages.isRightToLeft(Locale.forLanguageTag(language))).isTrue();
  }

  @Test
  void eachQuantityStaysWithItsItemFromRightToLeft() throws Exception {
    String note = "1 × Mug, 2 × Shirt";
    Order order =
        shop.payByCard(cart.item(shop.shirt(10).get(0), 2).metadata("note", note), "pi_1");
    shop.language = "ar";

    assertThat(shop.page("orders")).contains("1 × Mug, &rlm;2 × Shirt");
    assertThat(shop.page("orders.csv")).contains(note);
    assertThat(shop.page("act?do=metadata&id=" + order.id())).contains(note + "</textarea>");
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

      @Override
      public String getDescription() {
        return "file [" + getFilename() + "]";
      }
    };
  }
}
