package io.orderingengine.spi;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.value.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds {@link WaitingUnits} with the queries that every store has. */
record WaitingUnitScan(StoreQueries queries) {
  private static final int FIRST_PAGE = 16;
  private static final int LARGEST_PAGE = 1_000;

  List<WaitingUnits> of(RowIds orderIds) {
    Map<Long, Set<Long>> itemsByOption =
        queries.orders(orderIds).stream()
            .flatMap(order -> order.items().stream().filter(item -> order.reserved(item) > 0))
            .collect(
                Collectors.groupingBy(
                    OrderItemRow::productDetailId,
                    Collectors.mapping(OrderItemRow::id, Collectors.toCollection(HashSet::new))));
    List<WaitingUnits> waiting = new ArrayList<>();
    RowIds options = RowIds.of(itemsByOption.keySet(), id -> id);
    for (IncomingStockRow incoming : queries.findByKeys(Table.INCOMING_STOCK, options)) {
      long id = incoming.productDetailId();
      ProductOptionRow option = Objects.requireNonNull(queries.find(Table.PRODUCT_OPTIONS, id));
      addNewest(id, incoming.lack(option), Objects.requireNonNull(itemsByOption.get(id)), waiting);
      if (!option.equals(queries.find(Table.PRODUCT_OPTIONS, id))
          || !incoming.equals(queries.find(Table.INCOMING_STOCK, incoming.id()))) {
        throw new StoreConflictException("option " + id + " changed while it was read");
      }
    }
    return waiting;
  }

  List<WaitingUnits> missing(long optionId) {
    List<WaitingUnits> missing = new ArrayList<>();
    ProductOptionRow option = queries.find(Table.PRODUCT_OPTIONS, optionId);
    if (option != null && option.shortage() != null) {
      addNewest(optionId, option.shortage() - option.stock(), /* unseen= */ null, missing);
      if (!option.equals(queries.find(Table.PRODUCT_OPTIONS, optionId))) {
        throw new StoreConflictException("option " + optionId + " changed while it was read");
      }
    }
    return missing;
  }

  /**
   * Walks back until the lack is accounted for, or all items in question were seen.
   *
   * @param unseen the ids of the items in question, or null for all items
   */
  private void addNewest(
      long option, long lack, @Nullable Set<Long> unseen, List<WaitingUnits> waiting) {
    var next = new Keyset(/* newestFirst= */ true, null, FIRST_PAGE);
    while (lack > 0 && (unseen == null || !unseen.isEmpty())) {
      List<OrderItemRow> items = queries.orderItems(option, next);
      Map<Long, OrderRows> orders = new HashMap<>();
      queries
          .orders(RowIds.of(items, OrderItemRow::orderId))
          .forEach(order -> orders.put(order.order().id(), order));
      for (OrderItemRow item : items) {
        OrderRows order = orders.get(item.orderId());
        long units = order == null ? 0 : Math.min(lack, order.reserved(item));
        if ((unseen == null || unseen.remove(item.id())) && units > 0) {
          waiting.add(new WaitingUnits(item.orderId(), option, units));
        }
        lack -= units;
      }
      if (items.size() < next.limit()) {
        return;
      }
      OrderItemRow last = items.get(items.size() - 1);
      next =
          new Keyset(
              /* newestFirst= */ true,
              new Position(last.createdAt(), last.id()),
              Math.min(8 * next.limit(), LARGEST_PAGE));
    }
  }
}
