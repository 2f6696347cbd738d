package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Iterates over orders, newest first. */
@SuppressWarnings("deprecation") // still lists orders by their status
final class NewestOrders implements Iterator<Order> {
  private static final PageRequest NEWEST = PageRequest.newestFirst(200);

  private final PriorityQueue<Source> sources =
      new PriorityQueue<>(Comparator.comparing((Source source) -> source.next.at).reversed());

  private @Nullable Position last;

  /** An order, and its place in the list that it comes from. */
  private record Placed(Order order, Position at) {}

  /** The rest of a list. */
  private record Source(Placed next, Iterator<Placed> others) {}

  /**
   * Merges lists.
   *
   * @param last the position to continue after, or null
   */
  private NewestOrders(Stream<Stream<Placed>> lists, @Nullable Position last) {
    this.last = last;
    lists.forEach(orders -> add(orders.iterator()));
  }

  /** Returns the orders that have one of these statuses. */
  static NewestOrders in(
      Collection<OrderStatus> statuses, OrderingEngine engine, @Nullable Position last) {
    return new NewestOrders(
        statuses.stream()
            .map(
                status ->
                    Page.stream(after(last), page -> engine.orders().page(status, page))
                        .map(each -> placed(each, each.id().value()))),
        last);
  }

  /** Returns the orders that contain one of these options, found through the stock history. */
  static NewestOrders of(Collection<Long> options, OrderingEngine engine, @Nullable Position last) {
    return new NewestOrders(
        options.stream()
            .map(ProductOptionId::of)
            .map(
                id ->
                    Page.stream(after(last), page -> engine.catalog().stockHistory(id, page))
                        .filter(entry -> entry.units() < 0 && entry.orderId() != null)
                        .flatMap(
                            entry ->
                                engine.orders().find(OrderId.of(entry.orderId())).stream()
                                    .map(order -> placed(order, entry.id())))),
        last);
  }

  private static Placed placed(Order order, long id) {
    return new Placed(order, new Position(order.createdAt(), id));
  }

  private static PageRequest after(@Nullable Position last) {
    return last == null ? NEWEST : NEWEST.after(last);
  }

  private void add(Iterator<Placed> orders) {
    if (orders.hasNext()) {
      sources.add(new Source(orders.next(), orders));
    }
  }

  /** The position of the last order returned, from which another iterator can continue. */
  @Nullable Position last() {
    return last;
  }

  @Override
  public boolean hasNext() {
    return !sources.isEmpty();
  }

  /**
   * Returns an order with several of the options only once, since its items have consecutive ids.
   */
  @Override
  public Order next() {
    if (sources.isEmpty()) {
      throw new NoSuchElementException();
    }
    Placed next = sources.element().next;
    while (hasNext() && sources.element().next.order.id().equals(next.order.id())) {
      Source source = sources.remove();
      last = source.next.at;
      add(source.others);
    }
    return next.order;
  }
}
