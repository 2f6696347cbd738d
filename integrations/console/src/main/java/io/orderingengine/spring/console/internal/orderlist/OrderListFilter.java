package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.report.ReportPeriod;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The filter of the order list, which selects the orders to view, export, cancel or refund. An
 * invalid condition is an error, because ignoring it would select more orders than intended. Orders
 * that await shipment or are on hold are sorted oldest first, and others newest first. Not
 * thread-safe.
 */
final class OrderListFilter {
  static final String[] FIELDS = {
    "option", "product", "coupon", "state", "hours", "least", "most", "first", "last"
  };

  private static final List<OrderState> STATES = List.of(OrderState.values());

  /** The states that can hide a hold. Refunded orders have no index, and their own list. */
  private static final Set<OrderState> HELD =
      Set.of(OrderState.ON_HOLD, OrderState.AWAITING_PAYMENT, OrderState.PAYMENT_REVERSED);

  private static final int BATCH_SIZE = 500;

  /** A search ends once its orders have this many items, so that they fit into memory. */
  private static final int MAX_ITEMS = 125_000;

  private static final long UNLIMITED_HOURS = 400_000;
  private static final Comparator<Order> NEWEST_FIRST =
      Comparator.comparing(Order::createdAt).thenComparing(order -> order.id().value()).reversed();

  private final OrderingEngine engine;
  private final PageContext context;
  private final Clock clock;
  private final boolean keepsWaiting;
  private boolean hasLeftOutWaiting;

  /**
   * The result of an order search.
   *
   * @param next the request that continues the search, or null if the search is complete
   */
  record OrderSearchResult(List<Order> orders, @Nullable PageRequest next) {}

  OrderListFilter(OrderingEngine engine, PageContext context, Clock clock) {
    this(engine, context, clock, /* keepsWaiting= */ false);
  }

  /**
   * Returns the filter of a cancellation or a refund, for which "To ship" includes waiting orders.
   */
  static OrderListFilter forRefunds(OrderingEngine engine, PageContext context, Clock clock) {
    return new OrderListFilter(engine, context, clock, /* keepsWaiting= */ true);
  }

  private OrderListFilter(
      OrderingEngine engine, PageContext context, Clock clock, boolean keepsWaiting) {
    this.keepsWaiting = keepsWaiting;

    this.engine = engine;
    this.context = context;
    this.clock = clock;
  }

  /** Returns the address of the list's first page, with the request's filter. */
  static String address(PageContext context) {
    return Addresses.of("orders", context.parameters(FIELDS), "from", "");
  }

  private boolean has(String field) {
    return !context.parameter(field).isEmpty();
  }

  boolean hasGoods() {
    return has("option") || has("product");
  }

  /** Returns whether the filter restricts the orders enough to allow a bulk action. */
  boolean isNarrow() {
    return hasGoods() || has("coupon") || state().equals(OrderState.AWAITING_PAYMENT.name());
  }

  boolean isToShip() {
    return state().equals(OrderState.AWAITING_SHIPMENT.name());
  }

  boolean isWaiting() {
    return state().equals(Addresses.WAITING_STATE);
  }

  private boolean isOldestFirst() {
    return isToShip() || isWaiting() || isOnHold();
  }

  private boolean isOnHold() {
    return state().equals(OrderState.ON_HOLD.name());
  }

  private String state() {
    return context.parameter("state");
  }

  private long hours() {
    return has("hours") ? Math.min(context.id("hours"), UNLIMITED_HOURS) : UNLIMITED_HOURS;
  }

  /**
   * Returns the read timeout for this filter. A search for refunded orders gets a longer timeout,
   * because no index supports it.
   */
  Duration timeout() {
    return state().equals(OrderState.REFUNDED.name())
        ? PageReadLimiter.SCAN_TIMEOUT
        : PageReadLimiter.DEFAULT_TIMEOUT;
  }

  /**
   * Returns the queries for this filter. A product filter needs one query per option of the
   * product.
   */
  private List<OrderQuery> queries(Set<OrderState> allowed) {
    Set<OrderState> states = EnumSet.copyOf(allowed);
    if (isWaiting()) {
      states.retainAll(Set.of(OrderState.AWAITING_SHIPMENT));
    } else if (isOnHold()) {
      states.retainAll(HELD);
    } else if (!state().isEmpty()) {
      states.retainAll(
          Set.of(
              context.require(
                  STATES.stream().filter(state -> state.name().equals(state())).findAny())));
    }
    if (states.isEmpty()) {
      return List.of();
    }
    CouponId coupon = has("coupon") ? CouponId.of(context.id("coupon")) : null;
    Instant since = since();
    Instant before = has("last") ? startOf(date("last").plusDays(1)) : null;
    if (has("first") && has("last") && date("first").isAfter(date("last"))) {
      throw new InvalidInputException(context.translate(Message.INVALID_DATES));
    }
    if (since != null && before != null && !since.isBefore(before)) {
      return List.of();
    }
    var query = new OrderQuery(states, null, null, coupon, since, before);
    if (!hasGoods()) {
      return isOnHold() ? states.stream().map(query::inState).toList() : List.of(query);
    }
    List<OrderQuery> ofOptions = options().stream().map(query::withOption).toList();
    return allowed.equals(OrderStates.CANCELLABLE)
        ? new CancellableOrders(engine).narrow(ofOptions)
        : ofOptions;
  }

  List<ProductOptionId> options() {
    return has("product")
        ? engine.catalog().find(ProductId.of(context.id("product"))).stream()
            .flatMap(product -> product.options().stream())
            .map(ProductOption::id)
            .toList()
        : List.of(ProductOptionId.of(context.id("option")));
  }

  private @Nullable Instant since() {
    return Stream.of(
            hours() == UNLIMITED_HOURS ? null : clock.instant().minus(Duration.ofHours(hours())),
            has("first") ? startOf(date("first")) : null)
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  private LocalDate date(String field) {
    return ReportPeriod.date(context.parameter(field))
        .filter(date -> date.getYear() > 1970 && date.getYear() < 9999)
        .orElseThrow(() -> new InvalidInputException(context.translate(Message.INVALID_DATES)));
  }

  private Instant startOf(LocalDate date) {
    return date.atStartOfDay(context.zone()).toInstant();
  }

  /** Renders links that set the dates to this month or the last, and keep the other conditions. */
  List<Html> months(LocalizedHtml html) {
    YearMonth now = YearMonth.from(clock.instant().atZone(context.zone()));
    return List.of(
        html.link(urlOf(now), Message.THIS_MONTH),
        html.link(urlOf(now.minusMonths(1)), Message.PREVIOUS_MONTH));
  }

  private String urlOf(YearMonth month) {
    Map<String, Object> parameters = new TreeMap<>(context.without("hours").parameters(FIELDS));
    parameters.putAll(Map.of("first", month.atDay(1), "last", month.atEndOfMonth()));
    return Addresses.of("orders", parameters);
  }

  /** Returns a predicate for the filter conditions that {@link OrderQuery} does not support. */
  private Predicate<Order> otherConditions() {
    Money minTotal = has("least") ? context.amount("least") : Money.ZERO;
    Money maxTotal = has("most") ? context.amount("most") : Money.of(Long.MAX_VALUE);
    return order ->
        order.paymentAmount().compareTo(minTotal) >= 0
            && order.paymentAmount().compareTo(maxTotal) <= 0
            && (!isOnHold() || OrderStates.isOnHold(order));
  }

  /**
   * Searches for matching orders until {@code limit} orders are found or the time limit is reached.
   */
  OrderSearchResult find(
      Set<OrderState> states, Predicate<Order> isEligible, int limit, Duration time) {
    return find(states, isEligible, Integer.MAX_VALUE, limit, time);
  }

  /** Also ends the search once it has found all {@code existing} eligible orders. */
  OrderSearchResult find(
      Set<OrderState> states, Predicate<Order> isEligible, int existing, int limit, Duration time) {
    PageRequest from = new LocalizedHtml(context).pageRequest("from", PageRequest.newestFirst(1));
    return find(states, isEligible, existing, limit, time, from.after());
  }

  /**
   * Returns all matching orders in batches. Reads the first batch immediately, and the other
   * batches lazily.
   */
  Stream<List<Order>> batches() {
    return Stream.iterate(
            Optional.of(batch(null)),
            Optional::isPresent,
            found -> found.map(OrderSearchResult::next).map(next -> batch(next.after())))
        .map(found -> found.orElseThrow().orders());
  }

  private OrderSearchResult batch(@Nullable Position from) {
    return find(
        EnumSet.allOf(OrderState.class),
        order -> true,
        Integer.MAX_VALUE,
        BATCH_SIZE,
        Duration.ZERO,
        from);
  }

  private OrderSearchResult find(
      Set<OrderState> states,
      Predicate<Order> isEligible,
      int existing,
      int limit,
      Duration time,
      @Nullable Position from) {
    long start = System.nanoTime();
    List<OrderQuery> queries = queries(states);
    Predicate<Order> matches = otherConditions().and(isEligible);
    var request =
        new PageRequest(Math.min(limit + 1, PageRequest.MAX_SIZE), !isOldestFirst(), from);
    List<Order> found = new ArrayList<>();
    long items = 0;
    boolean skipsWaiting = hasLeftOutWaiting;

    while (true) {
      OrderSearchResult page = page(queries, request, skipsWaiting);
      List<Order> matching = page.orders().stream().filter(matches).toList();
      List<Order> selected = skipsWaiting ? matching : withSelectedStock(matching);
      if (!skipsWaiting && page.next() != null && hasLeftOutWaiting) {
        skipsWaiting = true;
        continue;
      }
      found.addAll(selected);
      if (found.size() > limit) {
        return firstOf(new OrderSearchResult(found, null), limit);
      }
      if (page.next() == null || found.size() >= existing) {
        return new OrderSearchResult(found, null);
      }
      request = page.next();
      items += selected.stream().mapToLong(order -> order.items().size()).sum();
      if (items >= MAX_ITEMS || System.nanoTime() - start > time.toNanos()) {
        return new OrderSearchResult(found, request);
      }
    }
  }

  OrderSearchResult firstOf(OrderSearchResult found, int limit) {
    List<Order> orders = found.orders();
    return orders.size() <= limit
        ? found
        : new OrderSearchResult(orders.subList(0, limit), after(orders.get(limit - 1)));
  }

  /** Splits the orders that await shipment into those to ship and those that wait for stock. */
  private List<Order> withSelectedStock(List<Order> orders) {
    if (!isWaiting() && (!isToShip() || keepsWaiting)) {
      return orders;
    }
    Set<OrderId> waiting = new BatchReads(engine).waitingForStock(orders);
    hasLeftOutWaiting |= isToShip() && !waiting.isEmpty();
    return orders.stream().filter(order -> waiting.contains(order.id()) == isWaiting()).toList();
  }

  /** Returns whether a search for orders to ship has passed one that waits for stock. */
  boolean hasLeftOutWaiting() {
    return hasLeftOutWaiting;
  }

  /** Merges the queries' pages, up to the first point at which one of them continues. */
  private OrderSearchResult page(
      List<OrderQuery> queries, PageRequest request, boolean skipsWaiting) {
    NavigableSet<Order> merged =
        new TreeSet<>(isOldestFirst() ? NEWEST_FIRST.reversed() : NEWEST_FIRST);
    BiFunction<OrderQuery, PageRequest, Page<Order>> source =
        skipsWaiting ? engine.orders()::readyToShip : engine.orders()::page;

    Order end = null;
    for (OrderQuery query : queries) {
      Page<Order> page = source.apply(query, request);
      merged.addAll(page.items());
      if (end != null) {
        merged.tailSet(end, false).clear();
      }
      if (page.next().isPresent()) {
        merged.tailSet(page.items().get(page.items().size() - 1), false).clear();
        end = merged.last();
      }
    }
    var all = new OrderSearchResult(List.copyOf(merged), end == null ? null : after(end));
    return firstOf(all, request.size());
  }

  PageRequest after(Order order) {
    return new PageRequest(
        PageRequest.MAX_SIZE,
        !isOldestFirst(),
        new Position(order.createdAt(), order.id().value()));
  }

  /**
   * Returns the choices for the period drop-down list. Adds the request's period if it is not a
   * standard choice.
   */
  private Map<String, Object> periods() {
    Map<String, Object> periods = new LinkedHashMap<>(Map.of("", Message.ANY_TIME));
    periods.put("1", Message.LAST_HOUR);
    periods.put("24", Message.LAST_DAY);
    periods.put("168", Message.LAST_WEEK);
    periods.put("720", Message.LAST_MONTH);
    if (hours() != UNLIMITED_HOURS) {
      periods.putIfAbsent("" + hours(), context.translate(Message.LAST_HOURS, hours()));
    }
    return periods;
  }

  /** Lists the conditions other than the option, the product and the coupon. */
  Html conditions(LocalizedHtml html) {
    Object state =
        isWaiting()
            ? Message.WAITING_FOR_STOCK
            : STATES.stream().filter(each -> each.name().equals(state())).findAny().orElse(null);

    return html.definitionList(
        Message.STATUS, state,
        Message.CREATED, hours() == UNLIMITED_HOURS ? null : periods().get("" + hours()),
        Message.FIRST_DAY, has("first") ? date("first").toString() : null,
        Message.LAST_DATE, has("last") ? date("last").toString() : null,
        Message.MIN_TOTAL, has("least") ? context.amount("least") : null,
        Message.MAX_TOTAL, has("most") ? context.amount("most") : null);
  }

  /** Renders the filter form, with every active condition filled in. */
  Html form(LocalizedHtml html) {
    Map<String, Enum<?>> states = new LinkedHashMap<>(Map.of("", Message.ALL));
    states.put(OrderState.AWAITING_SHIPMENT.name(), OrderState.AWAITING_SHIPMENT);
    states.put(Addresses.WAITING_STATE, Message.WAITING_FOR_STOCK);
    states.put(OrderState.ON_HOLD.name(), OrderState.ON_HOLD);
    STATES.forEach(state -> states.put(state.name(), state));
    return html.filter(
        "orders",
        Html.hidden(context.parameters("option", "product", "coupon")),
        html.dropDown("state", Message.STATUS, states, state()),
        html.dropDown("hours", Message.CREATED, periods(), "" + hours()),
        html.dateField("first", Message.FIRST_DAY, context.parameter("first")),
        html.dateField("last", Message.LAST_DATE, context.parameter("last")),
        html.field("least", Message.MIN_TOTAL, ""),
        html.field("most", Message.MAX_TOTAL, ""));
  }
}
