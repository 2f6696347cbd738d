package io.orderingengine.internal.order.mapper;

import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.CustomerLimitRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The purchase limits while an edit is pending. They count the larger of the order's two versions,
 * so that a customer at her limit can change a size.
 *
 * @param items the order's items before the edit
 * @param removed the units that the edit removes, by item id
 */
public record EditLimits(List<OrderItemRow> items, Map<Long, Long> removed) {
  /** Returns the units that the edit removes, by the id of their customer's limit. */
  private Map<Long, Long> removedByLimit() {
    return byLimit(items, item -> removed.getOrDefault(item.id(), 0L));
  }

  private static Map<Long, Long> byLimit(
      List<OrderItemRow> items, ToLongFunction<OrderItemRow> units) {
    return items.stream()
        .filter(item -> item.customerLimitId() != null)
        .collect(
            Collectors.groupingBy(OrderItemRow::customerLimitId, Collectors.summingLong(units)));
  }

  /** Returns the units that count once although both versions have them, by the id of the limit. */
  public Map<Long, Long> shared(List<OrderItemRow> added) {
    Map<Long, Long> removals = removedByLimit();
    Map<Long, Long> shared = new HashMap<>(byLimit(added, OrderItemRow::quantity));
    shared.replaceAll((limit, units) -> Math.min(units, removals.getOrDefault(limit, 0L)));
    return shared;
  }

  /** Frees the removed units, so that the added ones can be checked and counted. */
  void free(DecisionContext context) {
    removedByLimit().forEach((limit, units) -> change(limit, units, context));
  }

  /**
   * Counts the freed units again that no added unit stands for. A lowered limit can refuse that.
   */
  @Nullable Rejection keep(List<OrderItemRow> added, DecisionContext context) {
    Map<Long, Long> shared = shared(added);
    for (Map.Entry<Long, Long> removal : removedByLimit().entrySet()) {
      long units = removal.getValue() - shared.getOrDefault(removal.getKey(), 0L);
      CustomerLimitRow limit = context.get(Table.CUSTOMER_LIMITS, removal.getKey());
      if (limit.unitsLeft() < units) {
        return new CustomerLimitReached(optionOf(limit.id()), units, limit.unitsLeft());
      }
      change(limit.id(), -units, context);
    }
    return null;
  }

  private ProductOptionId optionOf(long limit) {
    return items.stream()
        .filter(item -> Objects.equals(item.customerLimitId(), limit))
        .map(item -> ProductOptionId.of(item.productDetailId()))
        .findAny()
        .orElseThrow();
  }

  /** Counts the shared units twice, after the end of the edit has freed one of the two versions. */
  void end(List<OrderItemRow> added, DecisionContext context) {
    shared(added).forEach((limit, units) -> change(limit, -units, context));
  }

  private static void change(long limit, long units, DecisionContext context) {
    if (units != 0) {
      CustomerLimitRow row = context.get(Table.CUSTOMER_LIMITS, limit);
      context.update(Table.CUSTOMER_LIMITS, row, row.plus(units, context.now()));
    }
  }
}
