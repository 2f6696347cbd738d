package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.action.ActionLog;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.FormPage;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.PageResponse;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Cancels, refunds or ships exactly the orders or units that the confirmation page showed.
 *
 * <p>The order filter is used only to build the confirmation page. The page's form carries each
 * order's id, version and refund amount, and an order that has changed since then is skipped. Each
 * request processes one batch and responds with a form for the remaining orders, so any process can
 * continue the action. Each order's idempotency key is derived from the form's key, so a
 * resubmitted batch changes nothing and reports the original result.
 */
public record BulkAction(
    BulkCommand command,
    OrderingEngine engine,
    PageReadLimiter reads,
    ActionLog actionLog,
    Clock clock)
    implements FormPage {
  /**
   * The maximum number of orders per action. Keeps the form below 1 MB, nginx's default limit for a
   * request body.
   */
  public static final int MAX_ORDERS = 25_000;

  private static final int MAX_LOOKUPS = 200;
  private static final Duration SEARCH_TIME_LIMIT = Duration.ofSeconds(20);
  private static final Duration QUOTE_TIME_LIMIT = Duration.ofSeconds(25);

  /**
   * The time limit for one batch of orders when console.js sends the request. It is short so that
   * the page can show progress. Other clients get the longer {@link #BATCH_TIME}, which is still
   * below a typical proxy timeout.
   */
  private static final Duration SHORT_BATCH_TIME = Duration.ofSeconds(1);

  private static final Duration BATCH_TIME = Duration.ofSeconds(30);

  @Override
  public Html content(PageContext context) {
    return reads.read(
        () -> confirmation(context),
        UnaryOperator.identity(),
        SEARCH_TIME_LIMIT.plus(QUOTE_TIME_LIMIT).plusSeconds(10),
        context);
  }

  private Html confirmation(PageContext context) {
    var html = new LocalizedHtml(context);
    var filter = OrderListFilter.forRefunds(engine, context, clock);
    var units = new UnitRefundReview(engine, html, filter);
    boolean isOfUnits = command == BulkCommand.REFUND_UNITS;
    BulkReview review =
        isOfUnits
            ? units.read(MAX_ORDERS, SEARCH_TIME_LIMIT, QUOTE_TIME_LIMIT)
            : review(filter, html);
    List<DisplayedOrder> shown = review.shown();
    Html alternative =
        isOfUnits || !filter.hasGoods() || command == BulkCommand.SHIP
            ? null
            : html.actionLink(
                BulkCommand.REFUND_UNITS.code,
                Message.REFUND_UNITS,
                context.parameters(OrderListFilter.FIELDS));
    return html.section(
        command.title,
        OrdersPage.filterEntity(engine, html),
        isOfUnits ? units.choice() : null,
        shown.isEmpty()
            ? tag("p", context.translate(Message.NO_ORDERS))
            : List.of(
                html.definitionList(
                    Message.ORDERS, shown.size(),
                    Message.TOTAL_REFUND, refund(DisplayedOrder.sum(shown)),
                    Message.SKIPPED, review.leftOut().isEmpty() ? null : review.leftOut().size()),
                html.hint(command.hint)),
        alternative == null ? null : tag("p", alternative),
        rest(review.next(), html),
        shown.isEmpty()
            ? back(html)
            : form(command, html, review.state(), command.button, shown, back(html)),
        review.leftOut(html),
        shown.isEmpty()
            ? null
            : List.of(
                review.leftOut().isEmpty()
                    ? Html.NOTHING
                    : tag("h3", context.translate(Message.ORDERS)),
                review.table()));
  }

  private @Nullable Html rest(@Nullable PageRequest next, LocalizedHtml html) {
    PageContext context = html.context();
    Map<String, String> parameters = context.parameters(OrderListFilter.FIELDS);
    parameters.putAll(context.parameters(UnitRefund.SCOPE));
    return next == null
        ? null
        : tag(
            "p",
            Map.of("class", "review"),
            context.translate(Message.MORE_ORDERS),
            " ",
            html.link(
                Addresses.of("act", parameters, "do", command.code) + "&from=" + next.token(),
                Message.MORE));
  }

  private BulkReview review(OrderListFilter filter, LocalizedHtml html) {
    OrderSearchResult found = find(filter, html.context());
    Set<OrderId> waiting =
        command == BulkCommand.SHIP
            ? new TolerantReads(engine).waitingForStock(found.orders())
            : Set.of();
    List<Order> orders = new ArrayList<>();
    Map<Order, Message> leftOut = new LinkedHashMap<>();
    for (Order order : found.orders()) {
      if (waiting.contains(order.id())) {
        leftOut.put(order, Message.LEFT_OUT_WAITING);
      } else if (isPartlyShipped(order)) {
        leftOut.put(order, Message.LEFT_OUT_PARTLY_SHIPPED);
      } else if (command.appliesTo(order)) {
        orders.add(order);
      }
    }

    int unlisted = orders.size() - BulkReview.MAX_LISTED;
    return new BulkReview(
        orders.stream().map(command::toDisplayed).toList(),
        tag(
            "div",
            table(html, orders.stream().limit(BulkReview.MAX_LISTED).toList()),
            unlisted > 0 ? html.hint(Message.AND_MORE, unlisted) : null),
        leftOut,
        found.next(),
        Map.of());
  }

  private boolean isPartlyShipped(Order order) {
    return command == BulkCommand.CANCEL
        && OrderStates.hasShippedUnits(order)
        && OrderStates.hasUnitsToShip(order);
  }

  private OrderSearchResult find(OrderListFilter filter, PageContext context) {
    if (command == BulkCommand.SHIP) {
      return new OrderSearchResult(ShippingList.selected(engine, context), null);
    }
    if (!filter.isNarrow()) {
      throw new InvalidInputException(context.translate(Message.NO_SUBJECT));
    }
    return filter.find(
        command.states(),
        order -> command.appliesTo(order) || isPartlyShipped(order),
        MAX_ORDERS,
        SEARCH_TIME_LIMIT);
  }

  private @Nullable Money refund(Money total) {
    return command == BulkCommand.SHIP ? null : total;
  }

  private Html table(LocalizedHtml html, List<Order> orders) {
    if (command == BulkCommand.SHIP) {
      return html.table(
          List.of(Message.ORDER, Message.CUSTOMER, Message.LEFT_TO_SHIP),
          orders.stream()
              .map(
                  order ->
                      List.of(
                          Links.to(order.id()),
                          Links.toCustomer(engine, order),
                          ShippingList.items(order)))
              .toList());
    }
    ListedStates states = ListedStates.of(engine, orders);
    return html.table(
        List.of(Message.ORDER, Message.CUSTOMER, Message.STATUS, Message.ITEMS, Message.REFUND),
        orders.stream()
            .map(
                order ->
                    List.of(
                        Links.to(order.id()),
                        Links.toCustomer(engine, order),
                        states.state(html.context(), order),
                        DisplayedItems.remaining(order),
                        command.toDisplayed(order).refund()))
            .toList());
  }

  /** Renders the form that applies a command to exactly these orders and versions. */
  static Html form(BulkCommand command, LocalizedHtml html, List<DisplayedOrder> shown, Html back) {
    Map<String, Object> state = Map.of("orders", DisplayedOrder.encode(shown));
    return form(command, html, state, command.button, shown, back);
  }

  private static Html form(
      BulkCommand command,
      LocalizedHtml html,
      Map<String, Object> state,
      Message button,
      Collection<DisplayedOrder> orders,
      Html back) {
    PageContext context = html.context();
    Map<String, Object> fields = new TreeMap<>(context.parameters(OrderListFilter.FIELDS));
    fields.putAll(state);
    fields.put("do", command.code);
    String count =
        orders.size() == 1
            ? context.translate(Message.ONE_ORDER)
            : context.translate(Message.ORDER_COUNT, orders.size());
    Money total = DisplayedOrder.sum(orders);
    String payout =
        total.isPositive()
            ? ": " + context.translate(Message.PAYS_AS_PAID, context.format(total))
            : "";
    return html.form(
        "act",
        fields,
        Map.of("data-interrupted", context.translate(Message.INTERRUPTED)),
        button == Message.CONTINUE ? Html.NOTHING : restockField(command, html),
        button == Message.CANCEL_COUNT || button == Message.REFUND_COUNT
            ? html.note()
            : Html.NOTHING,
        html.buttons(command.title, context.translate(button, count) + payout, back));
  }

  private static Html restockField(BulkCommand command, LocalizedHtml html) {
    return switch (command) {
      case CANCEL -> RestockField.render(html);
      case REFUND_UNITS ->
          RestockField.dropDown(html, Message.STOCK, UnitRefund.restocks(html.context()));
      case REFUND, SHIP -> Html.NOTHING;
    };
  }

  private Html back(LocalizedHtml html) {
    return html.link(
        command == BulkCommand.SHIP
            ? Addresses.TO_SHIP
            : Addresses.of("orders", html.context().parameters(OrderListFilter.FIELDS), "from", ""),
        Message.BACK);
  }

  @Override
  public PageResponse submit(PageContext context) {
    var run = new BulkActionProgress(command, engine, context);
    if (run.remaining.isEmpty() || !LocalizedHtml.isConfirmed(command.title, context)) {
      return PageResponse.page(
          HttpStatus.CONFLICT,
          Html.alert("notice", context.translate(Message.REVIEW)),
          content(context));
    }
    run.runBatch(context.parameter("brief").isEmpty() ? BATCH_TIME : SHORT_BATCH_TIME);
    var html = new LocalizedHtml(context);
    String summary =
        context.translate(
            Message.BULK_SUMMARY,
            run.done,
            context.format(run.refunded),
            run.doneBefore,
            run.skipped.size(),
            run.remaining.size());
    actionLog.add(
        context,
        command.title,
        tag("span", context.parameters(OrderListFilter.FIELDS).toString()),
        run.failure == null ? summary : summary + ". " + run.failure);
    return run.failure == null
        ? PageResponse.page(HttpStatus.OK, progress(html, run))
        : PageResponse.page(
            HttpStatus.SERVICE_UNAVAILABLE,
            Html.alert("problem", context.translate(Message.INTERRUPTED)),
            progress(html, run));
  }

  private Html progress(LocalizedHtml html, BulkActionProgress run) {
    int remaining = run.remaining.size();
    return tag(
        "div",
        html.section(
            command.title,
            remaining == 0
                ? Html.alert(
                    run.skipped.isEmpty() ? "good" : "notice",
                    html.context().translate(Message.FINISHED))
                : tag(
                    "progress",
                    Map.of("value", run.processed(), "max", run.processed() + remaining)),
            html.definitionList(
                command.target(),
                run.done,
                Message.TOTAL_REFUND,
                refund(run.refunded),
                Message.ALREADY_RETURNED,
                MoneyFormat.nullIfZero(run.alreadyReturned),
                Message.DONE_BEFORE,
                run.doneBefore == 0 ? null : run.doneBefore,
                Message.SKIPPED,
                run.skipped.size(),
                Message.REMAINING,
                remaining),
            run.refunded.isPositive() ? html.hint(Message.BULK_REFUND_HINT) : null,
            remaining == 0
                ? back(html)
                : form(command, html, run.fields(), Message.CONTINUE, run.remaining, back(html))),
        run.untracked.isEmpty()
            ? null
            : html.section(
                Message.UNTRACKED_REFUNDS,
                html.table(
                    List.of(Message.ORDER, Message.AMOUNT),
                    run.untracked.stream()
                        .map(order -> List.of(Links.to(order.id()), order.refund()))
                        .toList())),
        run.skipped.isEmpty() ? null : skipped(html, run));
  }

  /**
   * Renders the list of skipped orders. After the last batch, also shows the current state of the
   * first {@link #MAX_LOOKUPS} orders.
   */
  private Html skipped(LocalizedHtml html, BulkActionProgress run) {
    List<List<Object>> rows = new ArrayList<>();
    for (DisplayedOrder order : run.skipped) {
      Object state =
          run.remaining.isEmpty() && rows.size() < MAX_LOOKUPS
              ? TolerantReads.afterCommit(
                  () ->
                      engine
                          .orders()
                          .find(order.id())
                          .map(found -> state(found, html.context()))
                          .orElse(""),
                  "")
              : "";
      rows.add(List.of(Links.to(order.id()), state));
    }
    return html.section(
        Message.SKIPPED,
        html.hint(Message.SKIPPED_HINT),
        html.table(List.of(Message.ORDER, Message.STATUS), rows));
  }

  private Object state(Order order, PageContext context) {
    return ListedStates.of(engine, List.of(order)).state(context, order);
  }
}
