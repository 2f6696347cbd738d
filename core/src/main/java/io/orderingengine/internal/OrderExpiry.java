package io.orderingengine.internal;

import io.orderingengine.check.Truncate;
import io.orderingengine.internal.command.order.ExpireOrders;
import io.orderingengine.internal.command.order.PrefetchedOrder;
import io.orderingengine.spi.StoreQueries;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Cancels the orders that were not paid in time. Thread-safe. */
public final class OrderExpiry {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.orders");
  private static final int BATCH_SIZE = 100;

  /**
   * The maximum number of order items in one commit, unless a single order has more. The commit
   * must fit into one MariaDB or MySQL packet.
   */
  private static final int MAX_ITEMS = 1_000;

  /**
   * The maximum number of searches for overdue orders per batch. The search is repeated if other
   * processes have already expired all the orders that it found.
   */
  private static final int MAX_SEARCHES = 100;

  private final OrderGateway calls;
  private final CommandGateway gateway;
  private final Duration grace;

  /**
   * Creates an instance.
   *
   * @param grace how long open payments keep an overdue order from expiring
   */
  public OrderExpiry(OrderGateway calls, Duration grace) {
    this.calls = calls;
    this.grace = grace;
    gateway = calls.gateway();
  }

  /**
   * Returns a copy of this object that never expires an order with open payments. Use the copy for
   * only one maintenance run.
   */
  public OrderExpiry withEndlessGrace() {
    return new OrderExpiry(calls, Duration.between(Instant.EPOCH, gateway.now()));
  }

  /**
   * Cancels up to {@code max} expired orders, and returns how many were cancelled.
   *
   * @param failedIds receives the ids of the orders that cannot be cancelled
   */
  public int expire(int max, Set<Long> failedIds) {
    int expired = 0;
    int more;
    int known;
    do {
      known = failedIds.size();
      more = expireBatch(Math.min(max - expired, BATCH_SIZE), failedIds);
      expired += more;
    } while ((more == BATCH_SIZE || failedIds.size() > known)
        && expired < max
        && !gateway.isJoined());
    if (!failedIds.isEmpty()) {
      LOGGER.log(
          Level.WARNING,
          "these unpaid orders cannot expire, because their option or coupon is missing, or"
              + " the refund would overflow the balance: {0}",
          Truncate.value(failedIds));
    }
    return expired;
  }

  private int expireBatch(int limit, Set<Long> failedIds) {
    int expired = 0;
    for (int search = 0; search < MAX_SEARCHES && expired == 0; search++) {
      List<PrefetchedOrder> overdue =
          gateway.read(queries -> findExpired(limit, failedIds, queries), gateway.deadline());
      if (overdue.isEmpty()) {
        return 0;
      }
      for (int done = 0; done < overdue.size(); ) {
        List<PrefetchedOrder> batch = firstCommitBatch(overdue.subList(done, overdue.size()));
        done += batch.size();
        ExpireOrders.Result result =
            gateway.run(new ExpireOrders(batch, calls.tracking(), grace)).orElseThrow();
        expired += result.expired();
        failedIds.addAll(result.broken());
      }
    }
    return expired;
  }

  /** Returns expired orders, excluding those that could not be cancelled earlier in this run. */
  private List<PrefetchedOrder> findExpired(int limit, Set<Long> failedIds, StoreQueries queries) {
    Instant now = gateway.now();
    Instant withOpenPayments = Collections.max(List.of(Instant.EPOCH, now.minus(grace)));
    return queries.expiredOrders(now, withOpenPayments, limit + failedIds.size()).stream()
        .filter(order -> !failedIds.contains(order.order().id()))
        .limit(limit)
        .map(order -> PrefetchedOrder.of(order, false, queries))
        .toList();
  }

  /** Returns as many orders from the start of the list as one commit can cancel. */
  private static List<PrefetchedOrder> firstCommitBatch(List<PrefetchedOrder> orders) {
    int count = 1;
    int items = items(orders.get(0));
    while (count < orders.size() && items <= MAX_ITEMS - items(orders.get(count))) {
      items += items(orders.get(count++));
    }
    return orders.subList(0, count);
  }

  private static int items(PrefetchedOrder order) {
    return order.rows().items().size();
  }
}
