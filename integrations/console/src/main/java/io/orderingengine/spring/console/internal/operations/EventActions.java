package io.orderingengine.spring.console.internal.operations;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.PreparedAction.ActionTarget;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.function.IntSupplier;

/**
 * Prepares the actions that retry failed event deliveries. Their forms need no check for concurrent
 * changes, because a retry changes no shop data and is safe to repeat.
 */
public record EventActions(OrderingEngine engine) {
  public PreparedAction retry(PageContext context) {
    long subject = context.number("subject");
    var chosen =
        new DelayedEvents(subject, context.number("event"), 0, null, null, Instant.EPOCH, null);
    return of(
        "" + subject,
        new LocalizedHtml(context).definitionList(Message.SUBJECT, Links.to(subject)),
        context,
        () -> engine.events().retry(chosen) ? 1 : 0);
  }

  public PreparedAction retryAll(PageContext context) {
    return of(
        context.translate(Message.FAILED_DELIVERIES),
        new LocalizedHtml(context).hint(Message.RETRY_ALL_HINT),
        context,
        () -> engine.events().retryAll());
  }

  private static PreparedAction of(
      String name, Html content, PageContext context, IntSupplier retry) {
    return new PreparedAction(
        new ActionTarget("events", name, "", Html.NOTHING, Html.NOTHING),
        content,
        () -> {
          int count = PreparedAction.runMultiCommit(retry::getAsInt);
          return Outcome.accepted(
              ActionResult.of(count == 0 ? ActionResultType.UNCHANGED : ActionResultType.SAVED)
                  .withDetail(context.translate(Message.RETRIED, count)));
        });
  }
}
