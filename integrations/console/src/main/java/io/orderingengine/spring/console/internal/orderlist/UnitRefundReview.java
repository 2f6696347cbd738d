package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks the engine for each order's amount in a {@link UnitRefund}, and renders the result. */
record UnitRefundReview(
    OrderingEngine engine, LocalizedHtml html, OrderListFilter filter, UnitRefund units) {
  private static final List<Message> COLUMNS =
      List.of(
          Message.ORDER, Message.STATUS, Message.UNITS_TO_REFUND, Message.PART_FEE, Message.REFUND);

  BulkReview of(OrderSearchResult found) {
    Map<OrderId, Outcome<CreditNote>> quotes = new ConcurrentHashMap<>();
    List<Order> orders = quote(found.orders(), quotes);

    ListedStates states = ListedStates.of(engine, orders);
    List<DisplayedOrder> shown = new ArrayList<>();
    List<List<@Nullable Object>> rows = new ArrayList<>();
    Map<Order, Message> leftOut = new LinkedHashMap<>();
    for (Order order : orders) {
      Outcome<CreditNote> quote = quotes.get(order.id());
      if (quote == null || !quote.isAccepted()) {
        leftOut.put(order, Objects.requireNonNullElse(obstacle(order), Message.LEFT_OUT_CHANGED));
      } else {
        CreditNote note = quote.orElseThrow();
        shown.add(
            new DisplayedOrder(
                order.id(), order.version(), paid(note), units.encode(order, fee(note))));
        rows.add(row(order, states, note));
      }
    }
    return new BulkReview(
        shown,
        BulkReview.folded(html, COLUMNS, rows),
        leftOut,
        orders.size() < found.orders().size()
            ? filter.after(orders.get(orders.size() - 1))
            : found.next(),
        units.fields(),
        parts());
  }

  /** Quotes the orders until the time is up, and returns those that it has reached. */
  private List<Order> quote(List<Order> orders, Map<OrderId, Outcome<CreditNote>> quotes) {
    long start = System.nanoTime();
    int done = 0;
    try (var threads = new BulkThreads()) {
      while (done < orders.size()
          && System.nanoTime() - start < BulkAction.QUOTE_TIME_LIMIT.toNanos()) {
        List<Order> chunk =
            orders.subList(done, Math.min(orders.size(), done + BulkThreads.CHUNK_SIZE));
        threads.forEach(
            chunk.stream().filter(order -> obstacle(order) == null).toList(),
            order -> quotes.put(order.id(), quote(order)));
        done += chunk.size();
      }
    }
    return orders.subList(0, done);
  }

  /** Quotes the refund. A newer version does no harm, because the action then skips the order. */
  private Outcome<CreditNote> quote(Order order) {
    NewRefund refund =
        NewRefund.empty()
            .items(
                units.unitsOf(order).stream()
                    .map(each -> each.returned(units.count(order, each), true))
                    .toList());
    boolean refundsFee =
        order.feeAmount().isPositive()
            && units.endsDelivery(order)
            && mayRefundFee(order, html.context());
    return engine.orders().quoteRefund(order.id(), refundsFee ? refund.remainingFee() : refund);
  }

  /** Returns whether the operator may refund the fee. On an invoice, that is a waiver. */
  private static boolean mayRefundFee(Order order, PageContext context) {
    return !(context.rules().restrictsWaivers() && OrderStates.wouldWaive(order));
  }

  /** Returns why the money that would be sent is not the quote's amount, or null. */
  private static @Nullable Message obstacle(Order order) {
    if (order.state() == OrderState.AWAITING_PAYMENT) {
      return Message.LEFT_OUT_UNPAID;
    }
    boolean isRegular =
        order.status() == OrderStatus.PLACED
            ? !order.heldFromProviders().isNegative()
            : !order.toPay().isPositive()
                && OrderStates.held(order).equals(order.refundableAmount());
    return isRegular ? null : Message.LEFT_OUT_IRREGULAR;
  }

  private static Money paid(CreditNote note) {
    return note.amount().minus(note.deducted());
  }

  private static Money fee(CreditNote note) {
    return note.lines().stream()
        .filter(line -> line.type() == CreditNoteLine.Type.FEE)
        .map(CreditNoteLine::amount)
        .reduce(Money.ZERO, Money::plus);
  }

  private List<@Nullable Object> row(Order order, ListedStates states, CreditNote note) {
    PageContext context = html.context();
    boolean keepsFee =
        order.feeAmount().isPositive()
            && !(units.endsDelivery(order) && mayRefundFee(order, context));
    return Arrays.asList(
        Links.to(order.id()),
        states.state(context, order),
        tag(
            "div",
            units.unitsOf(order).stream()
                .map(each -> tag("div", units.count(order, each) + " × " + each.label(context)))
                .toList(),
            note.deducted().isPositive()
                ? tag(
                    "small",
                    context.translate(Message.PAYS_OFF_DUE, context.format(note.deducted())))
                : null),
        keepsFee ? Message.DELIVERY_KEPT : MoneyFormat.nullIfZero(fee(note)),
        paid(note));
  }

  private BulkReview.Parts parts() {
    boolean isMissing = units.scope() == UnitScope.MISSING;
    return new BulkReview.Parts(
        choice(),
        Message.REFUND_UNITS_HINT,
        isMissing ? tag("div", shortageAdvice(), withdrawals()) : overRefundWarning(),
        isMissing
            ? List.of(html.note())
            : List.of(
                RestockField.dropDown(html, Message.STOCK, UnitRefund.restocks(html.context())),
                html.note()));
  }

  /** Renders the choice of units as links, so that the page always shows the chosen ones. */
  private Html choice() {

    return tag(
        "p",
        Map.of("class", "links count"),
        Stream.of(UnitScope.values())
            .map(
                scope ->
                    scope == units.scope()
                        ? tag("b", html.context().translate(scope.label))
                        : link(scope))
            .toList());
  }

  private Html link(UnitScope scope) {
    Map<String, Object> parameters = scope.with(html.context().parameters(OrderListFilter.FIELDS));
    return html.link(
        Addresses.of("act", parameters, "do", BulkType.REFUND_UNITS.code), scope.label);
  }

  private @Nullable Html overRefundWarning() {
    return UnitScope.suggested(engine, filter) == UnitScope.MISSING
        ? Html.note("review", html.context().translate(Message.MORE_THAN_MISSING))
        : null;
  }

  /** Links to the form that turns late units into missing ones, and then returns to this page. */
  private List<Html> withdrawals() {
    PageContext context = html.context();
    String list = context.parameter("product").isEmpty() ? "option" : "product";
    List<Html> notes = new ArrayList<>();
    UnitScope.expected(engine, units.options())
        .forEach(
            (option, sold) ->
                notes.add(
                    Html.note(
                        "review",
                        Arrays.asList(
                            context.translate(
                                Message.STILL_EXPECTED, Names.of(engine, option), sold),
                            " ",
                            html.actionLink(
                                "incoming",
                                Message.CHANGE_INCOMING,
                                Map.of("id", option.id(), "list", list))))));
    return notes;
  }

  private Html shortageAdvice() {
    PageContext context = html.context();
    if (units.shortOrders().isEmpty()) {
      return Html.note("review", context.translate(Message.NOTHING_MISSING));
    }
    Map<String, String> unpaid = context.parameters("option", "product");
    unpaid.put("state", OrderState.AWAITING_PAYMENT.name());
    OrderQuery query = OrderQuery.all().inState(OrderState.AWAITING_PAYMENT);
    boolean hasUnpaid =
        units.options().stream()
            .filter(option -> !units.missing().getOrDefault(option, Map.of()).isEmpty())
            .anyMatch(
                option ->
                    !engine
                        .orders()
                        .page(query.withOption(option), PageRequest.newestFirst(1))
                        .items()
                        .isEmpty());
    return tag(
        "div",
        html.hint(Message.MISSING_HINT),
        hasUnpaid
            ? Html.note(
                "review",
                List.of(
                    context.translate(Message.UNPAID_HOLD_UNITS),
                    " ",
                    html.link(Addresses.of("orders", unpaid), Message.UNPAID_ORDERS_LINK)))
            : null);
  }
}
