package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.DelayedEvents;
import java.time.Instant;
import java.util.List;

/** Actions that retry the delivery of events that other systems have refused. */
record EventActions(OrderingEngine engine) {
  List<Action> all() {
    return List.of(
        new Action(
            "retry-event",
            Message.RETRY_ONE,
            context -> Html.note("hint", LocalizedHtml.link(context.number("subject"))),
            context -> {
              boolean isLate = engine.events().retry(chosen(context));
              return Html.tag(
                  "span",
                  LocalizedHtml.link(context.number("subject")),
                  " ",
                  context.say(isLate ? Message.RETRIED : Message.EVENTS_DELIVERED));
            }),
        new Action(
            "retry-events",
            Message.RETRY_ALL,
            context -> Html.note("hint", context.say(Message.RETRY_ALL_HINT)),
            context ->
                Html.tag("span", engine.events().retryAll() + " ", context.say(Message.RETRIED))));
  }

  static DelayedEvents chosen(PageContext context) {
    return new DelayedEvents(
        context.number("subject"), context.number("event"), 0, null, null, Instant.EPOCH, null);
  }
}
