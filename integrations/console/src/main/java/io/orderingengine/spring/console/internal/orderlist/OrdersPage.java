package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.order.OrderWithAccount;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists orders, with links to the bulk actions. */
public record OrdersPage(OrderingEngine engine, PageReadLimiter reads, Clock clock)
    implements ConsolePage {
  private static final int PAGE_SIZE = 50;
  private static final int MAX_COUNT = 1_000;

  /**
   * The time limit of a search, after which the page shows the orders found so far and a link to
   * continue.
   */
  private static final Duration SEARCH_TIME_LIMIT = Duration.ofSeconds(1);

  @Override
  public Html content(PageContext context) {
    var filter = new OrderListFilter(engine, context, clock);
    return reads.read(() -> orders(filter, context), filter.timeout(), context);
  }

  private Html orders(OrderListFilter filter, PageContext context) {
    var html = new LocalizedHtml(context);
    // The first page of the orders to ship shares one search with their count.
    boolean isCounted = filter.isToShip() && context.parameter("from").isEmpty();
    OrderSearchResult searched;
    try {
      searched = search(filter, isCounted ? MAX_COUNT : PAGE_SIZE, SEARCH_TIME_LIMIT);

    } catch (InvalidInputException invalid) {
      return html.section(
          Message.ORDERS, Html.alert("problem", context.describe(invalid)), filter.form(html));
    }

    OrderSearchResult found = filter.firstOf(searched, PAGE_SIZE);
    Map<String, String> parameters = context.parameters(OrderListFilter.FIELDS);
    return html.section(
        Message.ORDERS,
        filters(filter, parameters, html),
        filterEntity(engine, html),
        filter.isNarrow() ? bulkActions(filter, parameters, html) : null,
        filter.isWaiting() ? html.hint(Message.WAITING_HINT) : null,
        filter.isToShip()
            ? new ShippingList(engine, html)
                .of(found.orders(), isCounted ? searched : all(context), filter.hasLeftOutWaiting())
            : table(engine, html, found.orders()),
        found.next() != null && found.orders().size() < PAGE_SIZE
            ? Html.note("notice", context.translate(Message.SEARCH_UNFINISHED))
            : null,
        found.next() == null
            ? null
            : html.link(
                Addresses.of("orders", parameters, "from", found.next().token()), Message.MORE));
  }

  /** Renders the filter and the export, which console.js folds away on a phone. */
  private Html filters(OrderListFilter filter, Map<String, String> parameters, LocalizedHtml html) {
    String count = parameters.isEmpty() ? "" : " (" + parameters.size() + ")";
    return tag(
        "details",
        Map.of("class", "filters", "open", ""),
        tag("summary", Map.of("class", "act"), html.context().translate(Message.FILTERS), count),
        filter.form(html),
        tag(
            "p",
            Map.of("class", "links"),
            filter.months(html),
            html.export("orders.csv", Message.EXPORT)));
  }

  private Html bulkActions(
      OrderListFilter filter, Map<String, String> parameters, LocalizedHtml html) {
    return tag(
        "p",
        Map.of("class", "links count"),
        filter.hasGoods() && html.context().mayTake(BulkType.REFUND_UNITS.code)
            ? UnitScope.suggested(engine, filter).link(html, parameters)
            : null,
        Stream.of(BulkType.CANCEL, BulkType.REFUND)
            .map(type -> html.actionLink(type.code, type.title, parameters))
            .toList());
  }

  private static OrderSearchResult search(OrderListFilter filter, int limit, Duration time) {
    return filter.find(EnumSet.allOf(OrderState.class), order -> true, limit, time);
  }

  /**
   * Returns the matching orders from all result pages, so that their total count can be shown. The
   * search is limited in size and time, so the result can be incomplete.
   */
  private OrderSearchResult all(PageContext context) {
    var filter = new OrderListFilter(engine, context.without("from"), clock);
    return search(filter, MAX_COUNT, SEARCH_TIME_LIMIT.dividedBy(4));
  }

  /** Shows the option, product or coupon that the list is filtered by. */
  static Html filterEntity(OrderingEngine engine, LocalizedHtml html) {
    PageContext context = html.context();
    return html.definitionList(
        Message.OPTION,
            filterEntity(
                EntityType.OPTION,
                context,
                id ->
                    engine
                        .catalog()
                        .findOption(ProductOptionId.of(id))
                        .map(option -> Names.of(engine, option))),
        Message.PRODUCT,
            filterEntity(
                EntityType.PRODUCT,
                context,
                id -> engine.catalog().find(ProductId.of(id)).map(Names::of)),
        Message.COUPON,
            filterEntity(
                EntityType.COUPON,
                context,
                id -> engine.coupons().find(CouponId.of(id)).map(Names::of)));
  }

  private static @Nullable Html filterEntity(
      EntityType type, PageContext context, LongFunction<Optional<String>> name) {
    long id = context.number(type.code);
    return id <= 0 ? null : Links.to(type, id, name.apply(id).orElse("" + id));
  }

  public static Html table(OrderingEngine engine, LocalizedHtml html, List<Order> orders) {
    ListedStates states = ListedStates.of(engine, orders);
    Function<Order, DisplayedItems> items = DisplayedItems.of(engine, orders);
    return html.table(
        List.of(
            Message.ORDER,
            Message.CREATED,
            Message.CUSTOMER,
            Message.STATUS,
            Message.ITEMS,
            Message.TOTAL),
        OrderWithAccount.read(engine, orders)
            .map(each -> row(engine, html.context(), each, states, items.apply(each.order())))
            .toList());
  }

  private static List<Object> row(
      OrderingEngine engine,
      PageContext context,
      OrderWithAccount listed,
      ListedStates states,
      DisplayedItems items) {
    Order order = listed.order();
    return List.of(
        Links.to(order.id()),
        order.createdAt(),
        Links.toCustomer(engine, order),
        states.status(context, listed),
        items.summaryAndRest(context),
        order.paymentAmount());
  }
}
