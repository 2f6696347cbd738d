package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteLine;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Tells which items ship later, because their units have not arrived. Staff announce such units in
 * the console. Templates call it as {@code @preOrders}.
 */
@Component
public final class PreOrders {
  private final OrderingEngine engine;

  PreOrders(OrderingEngine engine) {
    this.engine = engine;
  }

  /** Returns the options whose next unit ships later. */
  public Set<ProductOptionId> among(List<ProductOption> options) {
    return lacking(options.stream().collect(Collectors.toMap(ProductOption::id, option -> 1L)));
  }

  /** Returns the options of a cart of which any unit ships later. */
  public Set<ProductOptionId> inCart(Quote quote) {
    return lacking(
        quote.lines().stream()
            .collect(Collectors.toMap(QuoteLine::optionId, QuoteLine::quantity, Long::sum)));
  }

  /** Returns the options that an order waits for. */
  public Set<ProductOptionId> inOrder(Order order) {
    return engine.orders().waitingUnits(order.id()).keySet();
  }

  private Set<ProductOptionId> lacking(Map<ProductOptionId, Long> wanted) {
    Map<ProductOptionId, Long> incoming = engine.catalog().incoming(wanted.keySet());
    return engine.catalog().findOptions(incoming.keySet()).values().stream()
        .filter(
            option ->
                option.stock() - incoming.getOrDefault(option.id(), 0L)
                    < wanted.getOrDefault(option.id(), 0L))
        .map(ProductOption::id)
        .collect(Collectors.toSet());
  }
}
