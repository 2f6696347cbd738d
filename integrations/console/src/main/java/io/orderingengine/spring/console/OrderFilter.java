package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects the orders that an operator wants to view, cancel or refund: by option, product or
 * coupon, and by status, age and total.
 */
@SuppressWarnings("deprecation") // still lists orders by their status
final class OrderFilter {
  /** The status filter for orders that await shipping. */
  private static final String TO_SHIP = "ship";

  private static final List<String> FIELDS =
      List.of("option", "product", "coupon", "status", "hours", "least", "most");

  /** The time limit of a search. After it, the page shows the orders found so far. */
  static final Duration LONGEST = Duration.ofSeconds(1);

  private final OrderingEngine engine;
  private final PageContext context;
  private final Set<Long> options;
  private final long coupon;
  private final String status;
  private final @Nullable Instant since;

  /** The latest creation time to include, in epoch milliseconds, or 0 for no limit. */
  private final long until;

  private final Optional<Money> least;
  private final Optional<Money> most;

  /**
   * Orders that were found.
   *
   * @param next the position to continue after, or null if there are no more orders
   */
  record Found(List<Order> orders, @Nullable Position next) {}

  OrderFilter(OrderingEngine engine, PageContext context, Clock clock) {
    this.engine = engine;
    this.context = context;
    long product = context.number("product");
    long option = context.number("option");
    options =
        product > 0
            ? engine.catalog().find(ProductId.of(product)).stream()
                .flatMap(each -> each.options().stream())
                .map(ProductOption::id)
                .map(id -> id.value())
                .collect(Collectors.toSet())
            : option > 0 ? Set.of(option) : Set.of();
    coupon = context.number("coupon");
    status = context.parameter("status");
    long hours = context.number("hours");
    long oldest = context.number("oldest");
    since =
        oldest > 0
            ? Instant.ofEpochMilli(oldest)
            : hours > 0
                ? clock.instant().minus(Duration.ofHours(Math.min(hours, 1_000_000)))
                : null;
    until = context.number("until");
    least = context.money().read(context.parameter("least"));
    most = context.money().read(context.parameter("most"));
  }

  private Set<OrderStatus> statuses() {
    if (status.equals(TO_SHIP)) {
      return EnumSet.of(OrderStatus.PAID, OrderStatus.PLACED);
    }
    return EnumSet.allOf(OrderStatus.class).stream()
        .filter(each -> status.isEmpty() || each.name().equals(status))
        .collect(Collectors.toSet());
  }

  private boolean matches(Order order) {
    return (until == 0 || order.createdAt().toEpochMilli() <= until)
        && (!status.equals(TO_SHIP) || order.awaitsShipping())
        && statuses().contains(order.status())
        && (coupon == 0 || isOfCoupon(order.issuedCouponId()))
        && least.stream().allMatch(amount -> order.paymentAmount().compareTo(amount) >= 0)
        && most.stream().allMatch(amount -> order.paymentAmount().compareTo(amount) <= 0);
  }

  private boolean isOfCoupon(@Nullable IssuedCouponId issued) {
    return issued != null
        && engine
            .coupons()
            .findIssued(issued)
            .filter(each -> each.couponId().value() == coupon)
            .isPresent();
  }

  /** Searches from the newest order backward, for at most {@link #LONGEST}. */
  Found find(int limit) {
    return find(limit, LONGEST);
  }

  Found find(int limit, Duration longest) {
    Position last = new LocalizedHtml(context).request("from", PageRequest.newestFirst(1)).after();
    long end = System.nanoTime() + longest.toNanos();
    List<Order> found = new ArrayList<>();
    NewestOrders orders =
        options.isEmpty() && context.number("product") <= 0
            ? NewestOrders.in(statuses(), engine, last)
            : NewestOrders.of(options, engine, last);
    while (orders.hasNext()) {
      Order order = orders.next();
      if (since != null && order.createdAt().isBefore(since)) {
        return new Found(found, null);
      }
      if (matches(order)) {
        found.add(order);
      }
      if (found.size() == limit || System.nanoTime() > end) {
        return new Found(found, orders.last());
      }
    }
    return new Found(found, null);
  }

  /** Whether the filter names an option, product or coupon, rather than covering the whole shop. */
  boolean hasSubject() {
    return coupon > 0 || !options.isEmpty();
  }

  /**
   * Returns an error if an amount limit is invalid, or null. A limit must not be silently ignored.
   */
  @Nullable Html problem() {
    String field = !isRead("least", least) ? "least" : !isRead("most", most) ? "most" : "";
    return field.isEmpty() ? null : LocalizedHtml.unreadable(context, field);
  }

  private boolean isRead(String field, Optional<Money> amount) {
    return amount.isPresent() || context.parameter(field).isEmpty();
  }

  /** Returns the fields that are filled in, as URL parameters. */
  Map<String, String> parameters() {
    Map<String, String> given = new TreeMap<>();
    FIELDS.stream()
        .filter(field -> !context.parameter(field).isEmpty())
        .forEach(field -> given.put(field, context.parameter(field)));
    return given;
  }

  /** Renders the filter form. */
  Html form(LocalizedHtml html) {
    return tag(
        "form",
        Map.of("action", "orders", "class", "filter"),
        List.of("option", "product", "coupon").stream()
            .filter(field -> context.number(field) > 0)
            .map(field -> Html.hidden(field, context.number(field)))
            .toList(),
        html.choice(
            "status",
            Message.STATUS,
            List.of("", "PLACED", "PAID", TO_SHIP, "CANCELLED"),
            List.of(
                Message.ANY,
                Message.AWAITS_PAYMENT,
                Message.PAID,
                Message.AWAITS_SHIPPING,
                Message.CANCELLED)),
        html.choice(
            "hours",
            Message.SINCE,
            List.of("", "1", "24", "168"),
            List.of(Message.ANY, Message.LAST_HOUR, Message.LAST_DAY, Message.LAST_WEEK)),
        html.field("least", Message.AT_LEAST, context.parameter("least")),
        html.field("most", Message.AT_MOST, context.parameter("most")),
        tag("button", context.say(Message.SHOW)));
  }
}
