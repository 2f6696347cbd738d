package io.orderingengine.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.jackson.internal.JacksonMixIns;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.value.Money;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Tests every data type of the API with both Jackson versions and the usual naming strategies. */
final class NamingStrategiesTest {
  private static final List<Naming> NAMINGS = namings();

  private static List<Naming> namings() {
    return List.of(
        new Naming("[a-zA-Z]+", "setAside", jackson2(null), jackson3(null)),
        new Naming(
            "[a-z_]+",
            "set_aside",
            jackson2(PropertyNamingStrategies.SNAKE_CASE),
            jackson3(tools.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)),
        new Naming(
            "[a-z-]+",
            "set-aside",
            jackson2(PropertyNamingStrategies.KEBAB_CASE),
            jackson3(tools.jackson.databind.PropertyNamingStrategies.KEBAB_CASE)));
  }

  private record Naming(String pattern, String setAside, ObjectMapper two, JsonMapper three) {}

  private static ObjectMapper jackson2(PropertyNamingStrategy naming) {
    return new ObjectMapper()
        .registerModules(new EngineJackson2Module(), new JavaTimeModule(), new Jdk8Module())
        .setPropertyNamingStrategy(naming);
  }

  private static JsonMapper jackson3(tools.jackson.databind.PropertyNamingStrategy naming) {
    return JsonMapper.builder()
        .addModule(new EngineJackson3Module())
        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .propertyNamingStrategy(naming)
        .build();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("io.orderingengine.jackson.JsonSamples#types")
  void bothVersionsReadWhatEitherWrites(Class<?> type) throws Exception {
    Object value = JsonSamples.of(type);
    for (Naming naming : NAMINGS) {
      for (String json :
          List.of(
              naming.two().writeValueAsString(value), naming.three().writeValueAsString(value))) {
        assertThat(naming.two().readValue(json, type)).as(json).isEqualTo(value);
        assertThat(naming.three().readValue(json, type)).as(json).isEqualTo(value);
        naming
            .two()
            .readTree(json)
            .fieldNames()
            .forEachRemaining(name -> assertThat(name).matches(naming.pattern()));
      }
    }
  }

  @Test
  void orderDetailsAreReadWithoutTaxAndSuccessor() throws Exception {
    for (Naming naming : NAMINGS) {
      ObjectNode tree = naming.two().valueToTree(JsonSamples.of(OrderDetails.class));
      String json = tree.putNull("tax").without("successor").toString();
      assertThat(naming.two().readValue(json, OrderDetails.class))
          .isEqualTo(naming.three().readValue(json, OrderDetails.class))
          .matches(details -> details.tax() == null && details.successor() == null);
    }
  }

  @Test
  void derivedPropertyKeepsItsNameInStoredJson() throws Exception {
    Object value = JsonSamples.of(DelayedEvents.class);
    for (Naming naming : NAMINGS) {
      List<Map<?, ?>> written =
          List.of(
              naming.two().convertValue(value, Map.class),
              naming.three().convertValue(value, Map.class));
      assertThat(written).allMatch(json -> json.size() == 8 && json.containsKey(naming.setAside()));
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("io.orderingengine.jackson.JsonSamples#types")
  void derivedFieldsIncludeEveryAmount(Class<?> type) throws Exception {
    Object value = JsonSamples.of(type);
    Naming naming = NAMINGS.get(0);
    for (Method method : type.getMethods()) {
      boolean isAmount = method.getReturnType() == Money.class && method.getParameterCount() == 0;
      if (isAmount && JacksonMixIns.scalar(type) == null) {
        long amount = ((Money) method.invoke(value)).amount();
        assertThat(
                List.of(
                    naming.two().writeValueAsString(value),
                    naming.three().writeValueAsString(value)))
            .allMatch(json -> json.contains("\"%s\":%s".formatted(method.getName(), amount)));
      }
    }
  }
}
