package io.orderingengine.internal;

import io.orderingengine.check.Echo;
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
  private static final int EXPIRED_AT_ONCE = 100;

  /**
   * The maximum number of order items in one commit, unless a single order has more. The commit
   * must fit into one MariaDB or MySQL packet.
   */
  private static final int MAX_ITEMS = 1_000;

  /**
   * The maximum number of searches if other processes keep expiring all the orders that were found.
   */
  private static final int MAX_LOOKS = 100;

  private final OrderCalls calls;
  private final CommandGateway gateway;
  private final Duration grace;

  /**
   * Creates an instance.
   *
   * @param grace how long open payments keep an overdue order from expiring
   */
  public OrderExpiry(OrderCalls calls, Duration grace) {
    this.calls = calls;
    this.grace = grace;
    gateway = calls.gateway();
  }

  /**
   * Returns a copy that never expires an order with open payments. Use the copy for one run only.
   */
  public OrderExpiry withEndlessGrace() {
    return new OrderExpiry(calls, Duration.between(Instant.EPOCH, gateway.now()));
  }

  /**
   * Cancels up to {@code max} expired orders, and returns their number.
   *
   * @param broken receives the ids of the orders that cannot be cancelled
   */
  public int expire(int max, Set<Long> broken) {
    int expired = 0;
    int more;
    int known;
    do {
      known = broken.size();
      more = expireAtOnce(Math.min(max - expired, EXPIRED_AT_ONCE), broken);
      expired += more;
    } while ((more == EXPIRED_AT_ONCE || broken.size() > known)
        && expired < max
        && !gateway.isJoined());
    if (!broken.isEmpty()) {
      LOGGER.log(
          Level.WARNING,
          "these unpaid orders cannot expire, because their option or coupon is missing, or"
              + " the refund would overflow the balance: {0}",
          Echo.of(broken));
    }
    return expired;
  }

  private int expireAtOnce(int most, Set<Long> broken) {
    int expired = 0;
    for (int look = 0; look < MAX_LOOKS && expired == 0; look++) {
      List<PrefetchedOrder> over =
          gateway.read(queries -> over(most, broken, queries), gateway.deadline());
      if (over.isEmpty()) {
        return 0;
      }
      for (int done = 0; done < over.size(); ) {
        List<PrefetchedOrder> batch = first(over.subList(done, over.size()));
        done += batch.size();
        ExpireOrders.Result result =
            gateway.run(new ExpireOrders(batch, calls.tracking(), grace)).orElseThrow();
        expired += result.expired();
        broken.addAll(result.broken());
      }
    }
    return expired;
  }

  /** Returns expired orders, excluding those that could not be cancelled earlier in this run. */
  private List<PrefetchedOrder> over(int most, Set<Long> broken, StoreQueries queries) {
    Instant now = gateway.now();
    Instant withOpenPayments = Collections.max(List.of(Instant.EPOCH, now.minus(grace)));
    return queries.expiredOrders(now, withOpenPayments, most + broken.size()).stream()
        .filter(order -> !broken.contains(order.order().id()))
        .limit(most)
        .map(order -> PrefetchedOrder.of(order, false, queries))
        .toList();
  }

  /** Returns as many orders from the start of the list as one commit can cancel. */
  private static List<PrefetchedOrder> first(List<PrefetchedOrder> orders) {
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
