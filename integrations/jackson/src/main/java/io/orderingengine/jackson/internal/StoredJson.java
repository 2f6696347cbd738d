package io.orderingengine.jackson.internal;

import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import java.util.List;
import java.util.Set;

/**
 * The properties that stored JSON can contain, but that the engine's types do not have. Mappers
 * skip them even if they reject other unknown properties.
 *
 * <p>Deserializer modifiers apply this list. A mix-in could replace the application's own mix-in,
 * because Jackson keeps one per class.
 */
final class StoredJson {
  private static final Set<Class<?>> WITH_TO_RETURN =
      Set.of(Order.class, Refund.class, NotPayable.class);

  /** The property's name under each of Jackson's naming strategies. */
  private static final List<String> TO_RETURN =
      List.of(
          "toReturn", "ToReturn", "to_return", "TO_RETURN", "toreturn", "to-return", "to.return");

  private StoredJson() {}

  static List<String> ignoredProperties(Class<?> type) {
    return WITH_TO_RETURN.contains(type) ? TO_RETURN : List.of();
  }
}
