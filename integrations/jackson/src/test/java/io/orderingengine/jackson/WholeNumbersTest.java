package io.orderingengine.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests that neither Jackson version turns another value into a number of the engine's types. */
final class WholeNumbersTest {
  private static final Pattern INTEGER = Pattern.compile("(?<=\":|[\\[,])\\d+(?=[,\\]}])");

  private static final List<String> WITHOUT_DIGITS =
      List.of("\"\"", "\" \"", "\"\\t\\n\"", "\"null\"");

  private static final ObjectMapper TWO =
      new ObjectMapper()
          .registerModules(new EngineJackson2Module(), new JavaTimeModule(), new Jdk8Module());
  private static final JsonMapper THREE =
      JsonMapper.builder().addModule(new EngineJackson3Module()).build();

  /** Spring answers these two exceptions with status 400. */
  private static void assertRefused(String json, Class<?> type) {
    assertThatThrownBy(() -> TWO.readValue(json, type), "%s", json)
        .isInstanceOf(com.fasterxml.jackson.databind.exc.MismatchedInputException.class);
    assertThatThrownBy(() -> THREE.readValue(json, type), "%s", json)
        .isInstanceOf(tools.jackson.databind.exc.MismatchedInputException.class);
  }

  /** Also accepts the failure of a type's own factory method, which parses text. */
  private static void assertNotRead(String json, Class<?> type) {
    assertThatThrownBy(() -> TWO.readValue(json, type), "%s", json)
        .isInstanceOf(com.fasterxml.jackson.databind.DatabindException.class);
    assertThatThrownBy(() -> THREE.readValue(json, type), "%s", json)
        .isInstanceOf(tools.jackson.databind.DatabindException.class);
  }

  private static void assertRead(String json, Object expected) throws Exception {
    assertThat(TWO.readValue(json, expected.getClass())).isEqualTo(expected);
    assertThat(THREE.readValue(json, expected.getClass())).isEqualTo(expected);
  }

  private static String item(String quantity) {
    return "{\"optionId\":7,\"quantity\":" + quantity + "}";
  }

  /** Returns whether JSON with a value of the wrong type is read, as only a derived property is. */
  private static boolean isDerived(String json, Class<?> type) {
    return catchThrowable(() -> THREE.readValue(json, type)) == null;
  }

  static List<Class<?>> types() throws Exception {
    return JsonSamples.types();
  }

  @ParameterizedTest
  @MethodSource("types")
  void noIntegerOfAnyTypeTakesAFraction(Class<?> type) throws Exception {
    String json = THREE.writeValueAsString(JsonSamples.of(type));
    for (MatchResult number : INTEGER.matcher(json).results().toList()) {
      String before = json.substring(0, number.start());
      String after = json.substring(number.end());
      if (!isDerived(before + "false" + after, type)) {
        assertRefused(before + number.group() + ".5" + after, type);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("types")
  void noIntegerOfAnyTypeTakesTextWithoutDigits(Class<?> type) throws Exception {
    String json = THREE.writeValueAsString(JsonSamples.of(type));
    for (MatchResult number : INTEGER.matcher(json).results().toList()) {
      String before = json.substring(0, number.start());
      String after = json.substring(number.end());
      if (!isDerived(before + "false" + after, type)) {
        WITHOUT_DIGITS.forEach(text -> assertNotRead(before + text + after, type));
      }
    }
  }

  @Test
  void propertyOfMoneyOrAnIdTakesNoTextWithoutDigits() {
    for (String text : WITHOUT_DIGITS) {
      assertRefused("{\"amount\":" + text + "}", Money.class);
      assertRefused("{\"value\":" + text + "}", OrderId.class);
      assertRefused(item(text), CheckoutItem.class);
      assertNotRead(text, Money.class);
      assertNotRead(text, OrderId.class);
    }
  }

  @Test
  void nullIsNotZero() {
    String page = "{\"matches\":[],\"number\":1,\"size\":20,\"total\":null}";
    assertRefused(page, ProductPage.class);
    assertRefused(item("null"), CheckoutItem.class);
    assertRefused("{\"value\":null}", OrderId.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.9", "29e-1", "2.00000000000000000001", "\"2.9\"", "1e-999999999"})
  void quantityWithAFractionIsRefused(String quantity) {
    assertRefused(item(quantity), CheckoutItem.class);
  }

  @Test
  void messageNamesTheProperty() {
    String message = "quantity must be a whole number, but was 2.9";
    assertThatThrownBy(() -> TWO.readValue(item("2.9"), CheckoutItem.class))
        .hasMessageContaining(message);
    assertThatThrownBy(() -> THREE.readValue(item("2.9"), CheckoutItem.class))
        .hasMessageContaining(message);
  }

  @Test
  void treeIsReadAsStrictlyAsText() {
    Map<String, Object> tree = Map.of("optionId", 7, "quantity", 2.9);
    assertThatThrownBy(() -> TWO.convertValue(tree, CheckoutItem.class))
        .hasMessageContaining("whole number");
    assertThatThrownBy(() -> THREE.treeToValue(THREE.valueToTree(tree), CheckoutItem.class))
        .hasMessageContaining("whole number");
  }

  @ParameterizedTest
  @ValueSource(strings = {"20", "20.0", "2e1", "\"20\""})
  void wholeQuantityIsReadInAnyNotation(String quantity) throws Exception {
    assertRead(item(quantity), new CheckoutItem(ProductOptionId.of(7), 20));
  }

  @ParameterizedTest
  @ValueSource(strings = {"19.99", "19.00", "-0.5"})
  void moneyNeverHasADecimalPoint(String amount) {
    assertRefused(amount, Money.class);
    assertRefused("{\"amount\":" + amount + "}", Money.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"amount\":null}"})
  void moneyWithoutAnAmountIsNotZero(String json) {
    assertRefused(json, Money.class);
  }

  @Test
  void idWithAFractionIsRefused() {
    assertRefused("7.5", OrderId.class);
    assertRefused("{\"value\":7.5}", OrderId.class);
  }

  record Own(long count, Integer boxed, List<Long> counts, Page<Weight> page, CheckoutItem item) {}

  record Weight(int grams) {}

  @Test
  void applicationsOwnTypesAreReadAsBefore() throws Exception {
    String json =
        """
        {"count":2.9,"boxed":2.9,"counts":[2.9],"page":{"items":[{"grams":2.9}],"next":null},"item":%s}""";
    for (Own own :
        List.of(
            TWO.readValue(json.formatted(item("1")), Own.class),
            THREE.readValue(json.formatted(item("1")), Own.class))) {
      assertThat(List.<Number>of(own.count(), own.boxed(), own.counts().get(0)))
          .containsExactly(2L, 2, 2L);
      assertThat(own.page().items()).containsExactly(new Weight(2));
    }
    assertRead("2.9", 2L);
    assertThat(TWO.readValue("{\"grams\":\"\"}", Weight.class)).isEqualTo(new Weight(0));
    assertThat(TWO.readValue("{\"grams\":null}", Weight.class)).isEqualTo(new Weight(0));
    assertRefused(json.formatted(item("1.5")), Own.class);
  }
}
