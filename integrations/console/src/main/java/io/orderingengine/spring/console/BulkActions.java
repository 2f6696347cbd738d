package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.OrderFilter.Found;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Position;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Cancels or refunds many orders, one after the other, with a result for each. Thread-safe. */
final class BulkActions {
  private static final int MAX_ORDERS = 5_000;
  private static final int SHOWN = 10;
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private final OrderingEngine engine;
  private final Clock clock;

  /** The number of orders in the running bulk actions; {@code done} counts the processed ones. */
  private final AtomicInteger all = new AtomicInteger();

  private final AtomicInteger done = new AtomicInteger();

  BulkActions(OrderingEngine engine, Clock clock) {
    this.engine = engine;
    this.clock = clock;
  }

  @SuppressWarnings("deprecation") // toReturn() serves shops that do not track refunds
  List<Action> all() {
    return List.of(
        action(
            "cancel-orders",
            Message.CANCEL_ORDERS,
            order -> order.status() != OrderStatus.CANCELLED && order.shippedAt() == null,
            (context, order) ->
                engine.orders().cancel(order.id()).map(done -> done(context, done.toReturn()))),
        action(
            "refund-orders",
            Message.REFUND_ORDERS,
            order -> order.status() == OrderStatus.PAID && OrderActions.left(order).isPositive(),
            (context, order) ->
                engine
                    .orders()
                    .refund(order.id(), OrderActions.left(order))
                    .map(done -> done(context, done.toReturn()))));
  }

  private String done(PageContext context, Money toReturn) {
    return context.say(Message.DONE) + OrderActions.byHand(engine, context, toReturn);
  }

  /**
   * @param isOpen whether the action applies to an order
   * @param change applies the action to an order and returns the result text
   */
  private Action action(
      String code,
      Message title,
      Predicate<Order> isOpen,
      BiFunction<PageContext, Order, Outcome<String>> change) {
    return new Action(
        code,
        title,
        context ->
            ofOrders(context, OrderFilter.LONGEST, found -> question(context, found, isOpen)),
        context ->
            ofOrders(
                context,
                PATIENCE,
                found -> run(context, found.orders().stream().filter(isOpen).toList(), change)));
  }

  /**
   * Finds the orders that match the filter. Requires an option, product or coupon, so that a bulk
   * action never covers the whole shop.
   */
  private Html ofOrders(PageContext context, Duration longest, Function<Found, Html> content) {
    var filter = new OrderFilter(engine, context, clock);
    Html problem = filter.problem();
    if (problem != null) {
      return problem;
    }
    return filter.hasSubject()
        ? content.apply(filter.find(MAX_ORDERS, longest))
        : Html.note("problem", context.say(Message.NO_SUBJECT));
  }

  /** Shows the number of orders and the amount to refund, counting only eligible orders. */
  private Html question(PageContext context, Found found, Predicate<Order> isOpen) {
    List<Order> orders = found.orders().stream().filter(isOpen).toList();
    var html = new LocalizedHtml(context);
    Position last = found.next();
    return tag(
        "div",
        Html.hidden("until", clock.millis()),
        last == null ? null : Html.hidden("oldest", last.createdAt().toEpochMilli()),
        html.facts(
            Message.ORDERS, orders.size(),
            Message.MONEY_BACK,
                orders.stream().map(OrderActions::left).reduce(Money.ZERO, Money::plus)),
        html.table(
            List.of(Message.ORDER, Message.ITEMS, Message.MONEY_BACK),
            orders.stream().limit(SHOWN).map(each -> row(each, OrderActions.left(each))).toList()),
        orders.size() > SHOWN ? Html.note("hint", context.say(Message.AND_MORE)) : null,
        last == null ? null : Html.note("problem", context.say(Message.REPEAT_LATER)));
  }

  private static List<Object> row(Order order, Object last) {
    return List.of(
        LocalizedHtml.link(EntityType.ORDER, order.id().value()), OrdersPage.items(order), last);
  }

  private Html run(
      PageContext context,
      List<Order> orders,
      BiFunction<PageContext, Order, Outcome<String>> change) {
    all.addAndGet(orders.size());
    List<List<Object>> results = new ArrayList<>();
    int refused = 0;
    for (Order order : orders) {
      String result;
      try {
        Outcome<String> outcome = change.apply(context, order);
        refused += outcome.isAccepted() ? 0 : 1;
        result = outcome.fold(text -> text, no -> no.message());
      } catch (RuntimeException failure) {
        refused++;
        result = String.valueOf(failure.getMessage());
      }
      results.add(row(order, result));
      done.incrementAndGet();
    }
    all.addAndGet(-orders.size());
    done.addAndGet(-orders.size());
    return tag(
        "details",
        tag("summary", context.say(Message.DONE_OF, orders.size() - refused, refused)),
        new LocalizedHtml(context)
            .table(List.of(Message.ORDER, Message.ITEMS, Message.RESULT), results));
  }

  /** Returns a progress bar, or null if no bulk action is running. */
  @Nullable Html progress() {
    int orders = all.get();
    return orders == 0
        ? null
        : tag(
            "p",
            tag("progress", Map.of("value", done.get(), "max", orders)),
            " " + done.get() + " / " + orders);
  }
}
