package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.OrderFilter.Found;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.springframework.http.HttpStatus;

/**
 * Cancels or refunds exactly the orders that the confirmation page showed.
 *
 * <p>The filter only selects orders for that page. Its form carries their ids, versions and
 * amounts, and an order that has changed since is skipped. Each request runs one batch and responds
 * with the form for the rest, so any process can continue, and a repeated batch changes nothing.
 */
record BulkAction(
    BulkCommand command, OrderingEngine engine, BoundedReads reads, Journal journal, Clock clock)
    implements FormPage {
  /** Keeps a form below 1 MB, which is the default limit of nginx. */
  static final int MAX_ORDERS = 25_000;

  private static final int LISTED = 50;
  private static final int MAX_LOOKUPS = 200;
  private static final Duration SEARCH = Duration.ofSeconds(20);

  /**
   * The script asks for brief batches to show progress. Other clients wait, but not until a proxy
   * times out.
   */
  private static final Duration BRIEF_BATCH = Duration.ofSeconds(1);

  private static final Duration BATCH = Duration.ofSeconds(30);

  @Override
  public Html content(PageContext context) {
    return reads.read(
        () -> confirmation(context), UnaryOperator.identity(), SEARCH.multipliedBy(2), context);
  }

  private Html confirmation(PageContext context) {
    var html = new LocalizedHtml(context);
    var filter = new OrderFilter(engine, context, clock);
    if (!filter.isNarrow()) {
      throw new InvalidInput(context.say(Message.NO_SUBJECT));
    }
    Found found = filter.find(command.states(), command::appliesTo, MAX_ORDERS, SEARCH);
    List<ShownOrder> shown = found.orders().stream().map(ShownOrder::of).toList();
    Html rest =
        found.next() == null
            ? null
            : tag(
                "p",
                Map.of("class", "review"),
                context.say(Message.MORE_ORDERS),
                " ",
                html.link(
                    LocalizedHtml.address(
                            "act", context.parameters(OrderFilter.FIELDS), "do", command.code)
                        + "&from="
                        + found.next().token(),
                    Message.MORE));
    if (shown.isEmpty()) {
      return html.section(
          command.title, tag("p", context.say(Message.NO_ORDERS)), rest, back(html));
    }
    return html.section(
        command.title,
        OrdersPage.about(html),
        html.facts(Message.ORDERS, shown.size(), Message.TOTAL_REFUND, ShownOrder.sum(shown)),
        html.hint(command.hint),
        rest,
        form(html, Map.of("orders", ShownOrder.encode(shown)), command.button, shown.size()),
        html.table(
            List.of(Message.ORDER, Message.STATUS, Message.ITEMS, Message.REFUND),
            found.orders().stream()
                .limit(LISTED)
                .map(
                    order ->
                        List.of(
                            link(order.id()),
                            order.state(),
                            OrdersPage.items(order),
                            OrderActions.netPaid(order)))
                .toList()),
        shown.size() > LISTED ? html.hint(Message.AND_MORE, shown.size() - LISTED) : null);
  }

  private Html form(LocalizedHtml html, Map<String, Object> state, Message button, int orders) {
    PageContext context = html.context();
    Map<String, Object> fields = new TreeMap<>(context.parameters(OrderFilter.FIELDS));
    fields.putAll(state);
    fields.put("do", command.code);
    String count =
        orders == 1 ? context.say(Message.ONE_ORDER) : context.say(Message.ORDER_COUNT, orders);
    return html.form(
        "act",
        fields,
        Map.of("data-interrupted", context.say(Message.INTERRUPTED)),
        html.buttons(command.title, context.say(button, count), back(html)));
  }

  private static Html back(LocalizedHtml html) {
    return html.link(
        LocalizedHtml.address("orders", html.context().parameters(OrderFilter.FIELDS), "from", ""),
        Message.BACK);
  }

  private static Html link(OrderId id) {
    return LocalizedHtml.link(EntityType.ORDER, id.value());
  }

  @Override
  public Reply submit(PageContext context) {
    var run = new BulkRun(command, engine, context);
    if (run.remaining.isEmpty()) {
      return Reply.page(
          HttpStatus.CONFLICT, Html.alert("notice", context.say(Message.REVIEW)), content(context));
    }
    run.runBatch(context.parameter("brief").isEmpty() ? BATCH : BRIEF_BATCH);
    var html = new LocalizedHtml(context);
    String summary =
        context.say(
            Message.BULK_SUMMARY,
            run.done,
            context.text(run.refunded),
            run.doneBefore,
            run.skipped.size(),
            run.remaining.size());
    journal.add(
        context,
        command.title,
        tag("span", context.parameters(OrderFilter.FIELDS).toString()),
        summary);
    return run.failure == null
        ? Reply.page(HttpStatus.OK, progress(html, run))
        : Reply.page(
            HttpStatus.SERVICE_UNAVAILABLE,
            Html.alert("problem", context.say(run.failure)),
            progress(html, run));
  }

  private Html progress(LocalizedHtml html, BulkRun run) {
    int remaining = run.remaining.size();
    return tag(
        "div",
        html.section(
            command.title,
            remaining == 0
                ? Html.alert("good", html.context().say(Message.FINISHED))
                : tag(
                    "progress",
                    Map.of("value", run.processed(), "max", run.processed() + remaining)),
            html.facts(
                command == BulkCommand.CANCEL ? OrderState.CANCELLED : OrderState.REFUNDED,
                run.done,
                Message.TOTAL_REFUND,
                run.refunded,
                Message.ALREADY_RETURNED,
                OrderDetails.ifAny(run.alreadyReturned),
                Message.DONE_BEFORE,
                run.doneBefore == 0 ? null : run.doneBefore,
                Message.SKIPPED,
                run.skipped.size(),
                Message.REMAINING,
                remaining),
            remaining == 0 ? back(html) : form(html, run.fields(), Message.CONTINUE, remaining)),
        run.untracked.isEmpty()
            ? null
            : html.section(
                Message.UNTRACKED_REFUNDS,
                html.table(
                    List.of(Message.ORDER, Message.AMOUNT),
                    run.untracked.stream()
                        .map(order -> List.of(link(order.id()), order.refund()))
                        .toList())),
        run.skipped.isEmpty() ? null : skipped(html, run));
  }

  /**
   * Lists all skipped orders. Once the action has finished, the first ones also show their current
   * state.
   */
  private Html skipped(LocalizedHtml html, BulkRun run) {
    List<List<Object>> rows = new ArrayList<>();
    for (ShownOrder order : run.skipped) {
      Optional<Order> now =
          run.remaining.isEmpty() && rows.size() < MAX_LOOKUPS
              ? engine.orders().find(order.id())
              : Optional.empty();
      rows.add(List.of(link(order.id()), now.<Object>map(Order::state).orElse("")));
    }
    return html.section(
        Message.SKIPPED,
        html.hint(Message.SKIPPED_HINT),
        html.table(List.of(Message.ORDER, Message.STATUS), rows));
  }
}
