package io.orderingengine.jackson.internal;

import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.report.Charges;
import io.orderingengine.report.Totals;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The properties that stored JSON can contain, but that the engine's types do not have. Mappers
 * skip them even if they reject other unknown properties.
 *
 * <p>Deserializer modifiers apply this list. A mix-in could replace the application's own mix-in,
 * because Jackson keeps one per class.
 */
final class StoredJson {
  /** Older versions of Jackson 2 do not skip a derived property that a naming strategy renames. */
  private static final Map<Class<?>, List<String>> IGNORED =
      Map.of(
          Order.class, List.of("toReturn", "refundableAmount"),
          Refund.class, List.of("toReturn"),
          NotPayable.class, List.of("toReturn"),
          Totals.class, List.of("net"),
          Charges.class, List.of("net"));

  private StoredJson() {}

  static List<String> ignoredProperties(Class<?> type) {
    return IGNORED.getOrDefault(type, List.of()).stream().flatMap(StoredJson::spellings).toList();
  }

  /** Returns a property's name under each of Jackson's naming strategies. */
  private static Stream<String> spellings(String name) {
    String snake = name.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    return Stream.of(
        name,
        Character.toUpperCase(name.charAt(0)) + name.substring(1),
        snake,
        snake.toUpperCase(Locale.ROOT),
        snake.replace("_", ""),
        snake.replace('_', '-'),
        snake.replace('_', '.'));
  }
}
