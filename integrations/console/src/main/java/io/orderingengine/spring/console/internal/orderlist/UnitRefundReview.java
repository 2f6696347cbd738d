package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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
        rows.add(row(order, note));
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
        new BulkReview.Parts(
            choice(),
            Message.REFUND_UNITS_HINT,
            null,
            List.of(
                RestockField.dropDown(html, Message.STOCK, UnitRefund.restocks(html.context())),
                html.note())));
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
                    .map(each -> each.returned(each.count(), false))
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

  private List<@Nullable Object> row(Order order, CreditNote note) {
    PageContext context = html.context();
    boolean keepsFee =
        order.feeAmount().isPositive()
            && !(units.endsDelivery(order) && mayRefundFee(order, context));
    return Arrays.asList(
        Links.to(order.id()),
        order.state(),
        tag(
            "div",
            units.unitsOf(order).stream()
                .map(each -> tag("div", each.count() + " × " + each.label(context)))
                .toList(),
            note.deducted().isPositive()
                ? tag(
                    "small",
                    context.translate(Message.PAYS_OFF_DUE, context.format(note.deducted())))
                : null),
        keepsFee ? Message.DELIVERY_KEPT : MoneyFormat.nullIfZero(fee(note)),
        paid(note));
  }

  /** Renders the choice of units as links, so that the page always shows the chosen ones. */
  private Html choice() {
    PageContext context = html.context();
    boolean isAll = context.parameter(UnitRefund.SCOPE).equals(UnitRefund.ALL);
    Map<String, String> unshipped = context.parameters(OrderListFilter.FIELDS);
    Map<String, String> all = new TreeMap<>(unshipped);
    all.put(UnitRefund.SCOPE, UnitRefund.ALL);
    return tag(
        "p",
        Map.of("class", "links count"),
        link(unshipped, Message.UNSHIPPED_UNITS, !isAll),
        link(all, Message.ALL_UNITS, isAll));
  }

  private Html link(Map<String, String> parameters, Message text, boolean isChosen) {
    String address = Addresses.of("act", parameters, "do", BulkType.REFUND_UNITS.code);
    String label = html.context().translate(text);
    return isChosen ? tag("b", label) : tag("a", Map.of("href", address), label);
  }
}
