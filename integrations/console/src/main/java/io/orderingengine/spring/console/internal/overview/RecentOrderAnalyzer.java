package io.orderingengine.spring.console.internal.overview;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Analyzes the newest orders to find each option's current sales rate, and to detect a surge of
 * orders for one option or coupon. Thread-safe.
 */
public final class RecentOrderAnalyzer {
  private static final int SAMPLE_SIZE = 400;
  private static final Duration MAX_WINDOW = Duration.ofMinutes(10);
  private static final Duration MIN_WINDOW = Duration.ofMinutes(1);

  /**
   * The minimum number of orders for reporting a surge. An option or coupon must appear in this
   * many recent orders, and there must be this many earlier orders to compare with.
   */
  private static final int MIN_SURGE_ORDERS = 20;

  /** The fewest orders of an option from which an hour or less is extrapolated. */
  private static final int MIN_TREND_ORDERS = 5;

  private static final int SURGE_FACTOR = 5;

  /**
   * The minimum baseline for surge detection. An option or coupon that appeared in fewer than 1 in
   * 20 of the earlier orders is treated as if it had appeared in 1 in 20.
   */
  private static final double MIN_BASELINE_SHARE = 1.0 / 20;

  private static final int MAX_CACHED_COUPONS = 10_000;

  private final OrderingEngine engine;
  private final Clock clock;

  /** An order, and its first coupon, which can change while it is unpaid. */
  private record CouponUse(OrderId order, @Nullable IssuedCouponId first) {
    CouponUse(Order order) {
      this(order.id(), order.issuedCouponId());
    }
  }

  /** A cache of the campaigns of each order's coupons. */
  private final Map<CouponUse, List<Long>> coupons =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<CouponUse, List<Long>> eldest) {
          return size() > MAX_CACHED_COUPONS;
        }
      };

  public RecentOrderAnalyzer(OrderingEngine engine, Clock clock) {
    this.engine = engine;
    this.clock = clock;
  }

  /** An option or a coupon whose share of the orders has risen sharply. */
  record Surge(EntityType type, long id, long orders) {}

  /**
   * The result of analyzing the newest orders.
   *
   * @param recent the orders of the last few minutes
   * @param time the length of the period that these orders cover
   * @param surges the options and coupons that are surging in these orders
   * @param ordersOfLastHour the number of sampled orders in the last hour, by option id
   */
  record OrderTrends(
      List<Order> recent, Duration time, List<Surge> surges, Map<Long, Long> ordersOfLastHour) {
    /** Returns whether the last hour has enough orders of an option to extrapolate its sales. */
    boolean hasTrend(ProductOptionId option) {
      return ordersOfLastHour.getOrDefault(option.value(), 0L) >= MIN_TREND_ORDERS;
    }

    /**
     * Returns an option's units per hour, extrapolated from the recent orders, or 0 if they are too
     * few.
     */
    double unitsPerHour(ProductOptionId option) {
      List<Order> orders =
          recent.stream()
              .filter(RecentOrderAnalyzer::takesStock)
              .filter(order -> options(order).anyMatch(id -> id == option.value()))
              .toList();
      if (orders.size() < MIN_TREND_ORDERS) {
        return 0;
      }
      long units =
          orders.stream()
              .flatMap(order -> order.items().stream())
              .filter(item -> item.optionId().equals(option))
              .mapToLong(item -> item.quantity())
              .sum();
      return (double) units * Duration.ofHours(1).toSeconds() / time.toSeconds();
    }
  }

  OrderTrends read() {
    Instant now = clock.instant();
    Page<Order> sample =
        engine.orders().page(OrderQuery.all(), PageRequest.newestFirst(SAMPLE_SIZE));
    List<Order> all = sample.items();
    Duration span =
        all.isEmpty() ? MAX_WINDOW : Duration.between(all.get(all.size() - 1).createdAt(), now);
    // Under heavy load, all sampled orders may be less than a minute old, so allow a shorter time
    // window.
    long minSeconds =
        all.size() < SAMPLE_SIZE && sample.next().isEmpty() ? MIN_WINDOW.toSeconds() : 1;
    long seconds = Math.min(MAX_WINDOW.toSeconds(), Math.max(minSeconds, span.toSeconds() / 4));
    Instant start = now.minusSeconds(seconds);
    List<Order> recent = all.stream().filter(each -> each.createdAt().isAfter(start)).toList();
    List<Order> earlier = all.subList(recent.size(), all.size());
    Instant hourAgo = now.minus(Duration.ofHours(1));
    List<Order> lastHour =
        all.stream().filter(each -> takesStock(each) && each.createdAt().isAfter(hourAgo)).toList();
    return new OrderTrends(
        recent,
        Duration.ofSeconds(seconds),
        Stream.concat(
                surges(EntityType.OPTION, RecentOrderAnalyzer::options, recent, earlier),
                surges(EntityType.COUPON, campaigns(all), recent, earlier))
            .toList(),
        count(lastHour, RecentOrderAnalyzer::options));
  }

  private static boolean takesStock(Order order) {
    return order.status() != OrderStatus.CANCELLED;
  }

  /**
   * Finds the options or coupons that are far more common in the recent orders than in the earlier
   * orders.
   */
  private static Stream<Surge> surges(
      EntityType type, Function<Order, Stream<Long>> ids, List<Order> recent, List<Order> earlier) {
    if (earlier.size() < MIN_SURGE_ORDERS) {
      return Stream.empty();
    }
    Map<Long, Long> before = count(earlier, ids);
    return count(recent, ids).entrySet().stream()
        .filter(each -> each.getValue() >= MIN_SURGE_ORDERS)
        .filter(
            each -> {
              double baselineShare =
                  (double) before.getOrDefault(each.getKey(), 0L) / earlier.size();
              double now = (double) each.getValue() / recent.size();
              return odds(now) >= SURGE_FACTOR * odds(Math.max(MIN_BASELINE_SHARE, baselineShare));
            })
        .map(each -> new Surge(type, each.getKey(), each.getValue()));
  }

  /**
   * Converts a share of the orders to odds: {@code share / (1 - share)}. Surge detection compares
   * odds, because a share that is already large cannot grow by a large factor, but its odds can.
   */
  private static double odds(double share) {
    return share / (1 - Math.min(1 - MIN_BASELINE_SHARE, share));
  }

  private static Stream<Long> options(Order order) {
    return order.topsUpBalance()
        ? Stream.empty()
        : order.items().stream().map(item -> item.optionId().value()).distinct();
  }

  private static Map<Long, Long> count(List<Order> orders, Function<Order, Stream<Long>> ids) {
    return orders.stream()
        .flatMap(ids)
        .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
  }

  /** Returns the campaigns of these orders. Reads those that are not cached with one call. */
  private Function<Order, Stream<Long>> campaigns(List<Order> orders) {
    Map<OrderId, List<Long>> found = new HashMap<>();
    List<OrderId> missing = new ArrayList<>();
    synchronized (coupons) {
      for (Order order : orders) {
        List<Long> cached =
            order.issuedCouponId() == null ? List.of() : coupons.get(new CouponUse(order));
        if (cached == null) {
          missing.add(order.id());
        } else {
          found.put(order.id(), cached);
        }
      }
    }
    Collection<OrderDetails> read =
        missing.isEmpty() ? List.of() : engine.orders().details(missing).values();
    for (OrderDetails details : read) {
      List<Long> ids =
          details.coupons().stream()
              .flatMap(each -> Stream.ofNullable(each.couponId()))
              .map(CouponId::value)
              .toList();
      found.put(details.order().id(), ids);
      synchronized (coupons) {
        coupons.put(new CouponUse(details.order()), ids);
      }
    }
    return order -> found.getOrDefault(order.id(), List.of()).stream();
  }
}
