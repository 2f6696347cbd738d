package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spring.console.internal.action.ActionLog;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.FormPage;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.PageResponse;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    BulkType type, OrderingEngine engine, PageReadLimiter reads, ActionLog actionLog, Clock clock)
    implements FormPage {
  /**
   * The maximum number of orders per action. Keeps the form below 1 MB, nginx's default limit for a
   * request body.
   */
  public static final int MAX_ORDERS = 25_000;

  private static final int MAX_LOOKUPS = 200;
  static final Duration SEARCH_TIME_LIMIT = Duration.ofSeconds(20);
  static final Duration QUOTE_TIME_LIMIT = Duration.ofSeconds(25);

  /**
   * The time limit for one batch of orders when bulk.js sends the request. It is short so that the
   * page can show progress. Other clients get the longer {@link #BATCH_TIME}, which is still below
   * a typical proxy timeout.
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
    BulkCommand command = type.command(engine, clock, context);
    BulkReview review = command.review(command.select());
    List<DisplayedOrder> shown = review.shown();
    Html back = html.link(command.list(), Message.BACK);
    return html.section(
        type.title,
        selection(html),
        review.parts().choice(),
        shown.isEmpty()
            ? tag("p", context.translate(Message.NO_ORDERS))
            : List.of(
                html.definitionList(
                    Message.ORDERS, shown.size(),
                    Message.TOTAL_REFUND, command.refunds() ? DisplayedOrder.sum(shown) : null,
                    Message.SKIPPED, review.leftOut().isEmpty() ? null : review.leftOut().size()),
                html.hint(review.parts().hint())),
        review.parts().advice(),
        rest(review, html),
        shown.isEmpty()
            ? back
            : new BulkForm(type, html, shown, back).first(review.state(), review.parts().inputs()),
        review.leftOut(engine, html),
        shown.isEmpty()
            ? null
            : List.of(
                review.leftOut().isEmpty() || review.table().equals(Html.NOTHING)
                    ? Html.NOTHING
                    : tag("h3", context.translate(Message.ORDERS)),
                review.table()));
  }

  private Html selection(LocalizedHtml html) {
    return tag(
        "div",
        OrdersPage.filterEntity(engine, html),
        new OrderListFilter(engine, html.context(), clock).conditions(html));
  }

  private @Nullable Html rest(BulkReview review, LocalizedHtml html) {
    PageRequest next = review.next();
    PageContext context = html.context();
    Map<String, String> parameters = context.parameters(OrderListFilter.FIELDS);
    parameters.putAll(context.parameters(UnitScope.FIELD));
    return next == null
        ? null
        : tag(
            "p",
            Map.of("class", "review"),
            context.translate(Message.MORE_ORDERS),
            " ",
            html.link(
                Addresses.of("act", parameters, "do", type.code) + "&from=" + next.token(),
                Message.MORE));
  }

  @Override
  public PageResponse submit(PageContext context) {
    BulkCommand command = type.command(engine, clock, context);
    var run = new BulkActionProgress(command, engine, context);
    if (run.remaining.isEmpty() || !LocalizedHtml.isConfirmed(type.title, context)) {
      return PageResponse.page(
          HttpStatus.CONFLICT,
          Html.alert("notice", context.translate(Message.REVIEW)),
          content(context));
    }
    var html = new LocalizedHtml(context);
    Html objection = command.objection(run.remaining);
    if (objection != null) {
      Map<String, Object> state = run.fields();
      state.keySet().removeAll(command.choices().keySet());
      var form = new BulkForm(type, html, run.remaining, html.link(command.list(), Message.BACK));
      return PageResponse.page(
          HttpStatus.BAD_REQUEST, html.section(type.title, form.first(state, List.of(objection))));
    }
    run.runBatch(context.parameter("brief").isEmpty() ? BATCH_TIME : SHORT_BATCH_TIME);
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
        type.title,
        PreparedAction.afterCommit(() -> selection(html), Html.NOTHING),
        run.failure == null ? summary : summary + ". " + run.failure);
    return run.failure == null
        ? PageResponse.page(HttpStatus.OK, progress(command, html, run))
        : PageResponse.page(
            HttpStatus.SERVICE_UNAVAILABLE,
            Html.alert("problem", context.translate(Message.INTERRUPTED)),
            progress(command, html, run));
  }

  private Html progress(BulkCommand command, LocalizedHtml html, BulkActionProgress run) {
    Html back = html.link(command.list(), Message.BACK);
    int remaining = run.remaining.size();
    return tag(
        "div",
        html.section(
            type.title,
            remaining == 0
                ? Html.alert(
                    run.skipped.isEmpty() ? "good" : "notice",
                    html.context().translate(Message.FINISHED))
                : tag(
                    "progress",
                    Map.of("value", run.processed(), "max", run.processed() + remaining)),
            html.definitionList(
                type.result,
                run.done,
                Message.TOTAL_REFUND,
                command.refunds() ? run.refunded : null,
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
                ? back
                : new BulkForm(type, html, run.remaining, back).next(run.fields())),
        run.skipped.isEmpty() ? null : skipped(command, html, run));
  }

  /**
   * Renders the list of skipped orders. After the last batch, also shows the current state of the
   * first {@link #MAX_LOOKUPS} orders.
   */
  private Html skipped(BulkCommand command, LocalizedHtml html, BulkActionProgress run) {
    List<List<Object>> rows = new ArrayList<>();
    for (DisplayedOrder order : run.skipped) {
      List<Object> bare = List.of(Links.to(order.id()), "");
      rows.add(
          run.remaining.isEmpty() && rows.size() < MAX_LOOKUPS
              ? PreparedAction.afterCommit(
                  () -> row(command, order, html.context()).orElse(bare), bare)
              : bare);
    }
    List<Message> columns = List.of(Message.ORDER, Message.STATUS, Message.REASON);
    int used = rows.stream().mapToInt(List::size).max().orElseThrow();
    return html.section(
        Message.SKIPPED,
        html.hint(Message.SKIPPED_HINT),
        html.table(columns.subList(0, used), rows));
  }

  private Optional<List<Object>> row(
      BulkCommand command, DisplayedOrder shown, PageContext context) {
    return engine
        .orders()
        .find(shown.id())
        .map(
            order -> {
              ListedStates states = ListedStates.of(engine, List.of(order));
              Object state = states.state(context, order);
              Html reason = command.whySkipped(shown, order, states);
              return reason == null
                  ? List.of(Links.to(order.id()), state)
                  : List.of(Links.to(order.id()), state, reason);
            });
  }
}
