package io.orderingengine.spi;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.support.StockLack;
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
    RowIds withIncoming =
        RowIds.of(
            queries.findByKeys(Table.INCOMING_STOCK, options), IncomingStockRow::productDetailId);
    for (ProductOptionRow option : queries.find(Table.PRODUCT_OPTIONS, options)) {
      if (option.shortage() != null || withIncoming.indexOf(option.id()) >= 0) {
        addWaiting(option.id(), Objects.requireNonNull(itemsByOption.get(option.id())), waiting);
      }
    }
    return waiting;
  }

  /** Every change of the incoming units also changes the option, so one check covers both. */
  private void addWaiting(long optionId, Set<Long> items, List<WaitingUnits> waiting) {
    ProductOptionRow option = Objects.requireNonNull(queries.find(Table.PRODUCT_OPTIONS, optionId));
    IncomingStockRow incoming = queries.find(Table.INCOMING_STOCK.key(optionId));
    long lack = (incoming == null ? 0 : incoming.units()) + uncovered(option);
    addNewest(optionId, lack, items, waiting);
    requireUnchanged(option);
  }

  List<WaitingUnits> missing(long optionId) {
    List<WaitingUnits> missing = new ArrayList<>();
    ProductOptionRow option = queries.find(Table.PRODUCT_OPTIONS, optionId);
    if (option != null && option.shortage() != null) {
      addNewest(optionId, uncovered(option), /* unseen= */ null, missing);
      requireUnchanged(option);
    }
    return missing;
  }

  private static long uncovered(ProductOptionRow option) {
    return Objects.requireNonNullElse(option.shortage(), 0L) - option.stock();
  }

  private void requireUnchanged(ProductOptionRow option) {
    if (!option.equals(queries.find(Table.PRODUCT_OPTIONS, option.id()))) {
      throw new StoreConflictException("option " + option.id() + " changed while it was read");
    }
  }

  /**
   * Walks back until the lack is accounted for, or all items in question were seen.
   *
   * @param unseen the ids of the items in question, or null for all items
   */
  private void addNewest(
      long option, long lacking, @Nullable Set<Long> unseen, List<WaitingUnits> waiting) {
    var lack = new StockLack(lacking);
    var next = new Keyset(/* newestFirst= */ true, null, FIRST_PAGE);
    while (lack.rest() > 0 && (unseen == null || !unseen.isEmpty())) {
      List<OrderItemRow> items = queries.orderItems(option, next);
      Map<Long, OrderRows> orders = new HashMap<>();
      queries
          .orders(RowIds.of(items, OrderItemRow::orderId))
          .forEach(order -> orders.put(order.order().id(), order));
      for (OrderItemRow item : items) {
        OrderRows order = orders.get(item.orderId());
        long units = order == null ? 0 : lack.take(order.reserved(item));
        if ((unseen == null || unseen.remove(item.id())) && units > 0) {
          waiting.add(new WaitingUnits(item.orderId(), option, units));
        }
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
