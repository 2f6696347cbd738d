package io.orderingengine.spring.console.internal.page;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads the facts of many options or orders with few queries, within each query's limit of ids. */
public record BatchReads(OrderingEngine engine) {
  private static final int IDS_PER_QUERY = 1_000;
  private static final int PRODUCTS_PER_QUERY = 200;

  public Map<ProductOptionId, ProductOption> options(List<ProductOptionId> ids) {
    Map<ProductOptionId, ProductOption> options = new HashMap<>();
    chunks(ids, IDS_PER_QUERY).forEach(some -> options.putAll(engine.catalog().findOptions(some)));
    return options;
  }

  /** Returns the product of each option. */
  public Map<ProductOptionId, Product> productsOf(List<ProductOptionId> options) {
    Catalog catalog = engine.catalog();
    List<ProductId> ids =
        options(options).values().stream().map(ProductOption::productId).distinct().toList();
    Map<ProductOptionId, Product> products = new HashMap<>();
    for (List<ProductId> some : chunks(ids, PRODUCTS_PER_QUERY)) {
      List<Product> found =
          some.size() == 1
              ? catalog.find(some.get(0)).stream().toList()
              : catalog.search(ProductQuery.all().among(some).page(1, some.size())).products();
      found.forEach(each -> each.options().forEach(option -> products.put(option.id(), each)));
    }
    return products;
  }

  /** Returns the incoming units of the options that have any. */
  public Map<ProductOptionId, Long> incoming(List<ProductOptionId> ids) {
    Map<ProductOptionId, Long> incoming = new HashMap<>();
    chunks(ids, IDS_PER_QUERY).forEach(some -> incoming.putAll(engine.catalog().incoming(some)));
    return incoming;
  }

  /** Returns the orders that would be ready to ship, but wait for stock. */
  public Set<OrderId> waitingForStock(List<Order> orders) {
    List<OrderId> ids =
        orders.stream()
            .filter(order -> order.state() == OrderState.AWAITING_SHIPMENT)
            .map(Order::id)
            .toList();
    Set<OrderId> waiting = new HashSet<>();
    chunks(ids, IDS_PER_QUERY)
        .forEach(some -> waiting.addAll(engine.orders().waitingForStock(some)));
    return waiting;
  }

  public static <T> List<List<T>> chunks(List<T> all, int size) {
    return IntStream.iterate(0, i -> i < all.size(), i -> i + size)
        .mapToObj(i -> all.subList(i, Math.min(all.size(), i + size)))
        .toList();
  }
}
