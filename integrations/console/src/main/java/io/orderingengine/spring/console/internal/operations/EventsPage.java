package io.orderingengine.spring.console.internal.operations;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Events;
import io.orderingengine.event.WaitingEvents;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows the number of undelivered events, and the failed deliveries grouped by cause. */
public record EventsPage(OrderingEngine engine, PageReadLimiter reads) implements ConsolePage {
  private static final PageRequest OLDEST = PageRequest.oldestFirst(PageRequest.MAX_SIZE);
  private static final int MAX_FAILURES = 2_000;
  private static final int EXAMPLES = 3;

  /** Refreshes often, so that the operator sees events disappear after a retry. */
  @Override
  public int refreshSeconds() {
    return 2;
  }

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> events(context), context);
  }

  private Html events(PageContext context) {
    Events events;
    try {
      events = engine.events();
    } catch (IllegalStateException eventsDisabled) {
      return tag("p", context.translate(Message.EVENTS_OFF));
    }
    var html = new LocalizedHtml(context);
    WaitingEvents waiting = events.waiting();
    String more = waiting.count() == WaitingEvents.MAX_COUNT ? "+" : "";
    List<DelayedEvents> delayed = Page.stream(OLDEST, events::delayed).limit(MAX_FAILURES).toList();
    return tag(
        "div",
        html.section(
            Message.EVENTS,
            html.definitionList(
                Message.WAITING, waiting.count() + more, Message.OLDEST, waiting.since())),
        html.section(
            Message.FAILED_DELIVERIES,
            delayed.stream().anyMatch(each -> each.retryAt() == null)
                ? html.hint(Message.DEAD_LETTERS_HINT)
                : null,
            causes(html, delayed),
            delayed.isEmpty()
                ? null
                : html.inlineAction(
                    "retry-events",
                    Message.RETRY_ALL,
                    Map.of(),
                    html.hint(Message.RETRY_ALL_HINT))));
  }

  private static Html causes(LocalizedHtml html, List<DelayedEvents> delayed) {
    String more = delayed.size() == MAX_FAILURES ? "+" : "";
    return html.table(
        List.of(
            Message.REASON,
            Message.TYPE,
            Message.AFFECTED,
            Message.AGE,
            Message.NEXT_ATTEMPT,
            Message.EXAMPLES),
        DeliveryFailureGroup.of(delayed).stream().map(cause -> row(html, cause, more)).toList());
  }

  private static List<@Nullable Object> row(
      LocalizedHtml html, DeliveryFailureGroup cause, String more) {
    return Arrays.asList(
        cause.reason(),
        cause.types(html.context()),
        cause.events().size() + more,
        html.context().describe(Duration.between(cause.since(), Instant.now())),
        next(cause.retryAt()),
        tag(
            "span",
            Map.of("class", "links"),
            cause.examples(EXAMPLES).stream()
                .map(
                    each ->
                        tag(
                            "span",
                            Links.to(each.subjectId()),
                            " ",
                            html.actionLink(
                                "retry-event",
                                Message.RETRY_ONE,
                                Map.of("subject", each.subjectId(), "event", each.eventId()))))
                .toList()));
  }

  private static Object next(@Nullable Instant retryAt) {
    if (retryAt == null) {
      return Message.DEAD_LETTER;
    }
    return retryAt.isAfter(Instant.now()) ? retryAt : Message.NOW;
  }
}
