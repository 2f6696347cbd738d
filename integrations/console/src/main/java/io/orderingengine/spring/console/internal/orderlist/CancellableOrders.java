package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the search for an option's cancellable orders out of the shop's past. Most refunded or
 * reversed orders have shipped, and a query cannot exclude those. The few that still reserve units
 * are open work, so its lists tell how far back to search.
 */
record CancellableOrders(OrderingEngine engine) {
  private static final PageRequest OLDEST = PageRequest.oldestFirst(100);
  private static final Set<OrderState> MOSTLY_SHIPPED =
      Set.of(OrderState.REFUNDED, OrderState.PAYMENT_REVERSED);

  /** Returns queries that find at least those orders of the given queries that reserve units. */
  List<OrderQuery> narrow(List<OrderQuery> queries) {
    Page<Order> refunded = engine.reports().refundedUnshippedOrders(OLDEST);
    Page<Order> reversed = engine.reports().reversedOrders(OLDEST);
    List<Order> open = Stream.concat(refunded.items().stream(), reversed.items().stream()).toList();
    return refunded.next().isPresent() || reversed.next().isPresent()
        ? queries
        : queries.stream().flatMap(query -> narrow(query, open)).toList();
  }

  private static Stream<OrderQuery> narrow(OrderQuery query, List<Order> open) {
    Map<Boolean, Set<OrderState>> states =
        query.states().stream()
            .collect(Collectors.partitioningBy(MOSTLY_SHIPPED::contains, Collectors.toSet()));
    Optional<Instant> oldest =
        open.stream()
            .filter(
                order ->
                    (OrderStates.canCancel(order) || OrderStates.hasUnitsToShip(order))
                        && matches(query, order))
            .map(Order::createdAt)
            .min(Comparator.naturalOrder());
    return Stream.concat(
        copy(query, states.getOrDefault(false, Set.of()), query.since()),
        oldest.stream().flatMap(since -> copy(query, states.getOrDefault(true, Set.of()), since)));
  }

  private static boolean matches(OrderQuery query, Order order) {
    return order.items().stream().anyMatch(item -> item.optionId().equals(query.optionId()))
        && (query.since() == null || !order.createdAt().isBefore(query.since()))
        && (query.before() == null || order.createdAt().isBefore(query.before()));
  }

  private static Stream<OrderQuery> copy(
      OrderQuery query, Set<OrderState> states, @Nullable Instant since) {
    return states.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new OrderQuery(
                states, query.userId(), query.optionId(), query.couponId(), since, query.before()));
  }
}
