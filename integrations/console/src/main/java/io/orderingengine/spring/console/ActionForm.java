package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.spring.console.PreparedAction.ActionTarget;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Renders the pages of a {@link SingleAction} for one request. */
record ActionForm(Message title, PageContext context) {

  static final String SEEN = "seen";
  private static final String REVIEWED = "reviewed";
  private static final String PREVIEW = "preview";

  /** The actions whose forms show the effect of the entered values on request. */
  private static final Set<Message> WITH_PREVIEW =
      Set.of(Message.REFUND_ORDER, Message.REFUND_ITEMS);

  /**
   * Returns whether the entity has changed since the form was rendered. The form field {@code seen}
   * holds the entity's state at that time. The state can have several parts separated by "@". If
   * the request omits trailing parts, as a script might, only the leading parts are compared.
   */
  boolean isStale(PreparedAction action) {
    String seen = context.parameter(SEEN);
    return !seen.isEmpty() && !(action.target().seen() + "@").startsWith(seen + "@");
  }

  /**
   * Returns whether the action requires a click on the submit button, but the form was posted
   * without one.
   */
  boolean isMissingButtonClick() {
    return !context.parameter(SEEN).isEmpty() && !LocalizedHtml.isConfirmed(title, context);
  }

  /**
   * Returns whether the operator must confirm the form again. This is the case until the operator
   * has seen a preview of what the entered values will change.
   */
  boolean needsReview(PreparedAction action) {
    if (!context.parameter(PREVIEW).isEmpty()) {
      return true;
    }
    return !context.parameter(SEEN).isEmpty()
        && !action.review().isEmpty()
        && !context.parameter(REVIEWED).equals(action.review());
  }

  Html render(PreparedAction action) {
    if (action.inputs() == null) {
      return withoutForm(
          action.target(),
          Html.note("review", context.translate(Message.NOT_POSSIBLE) + " " + action.refusal()));
    }
    var html = new LocalizedHtml(context);
    ActionTarget subject = action.target();
    Map<String, Object> fields =
        new TreeMap<>(
            context.parameters(
                "do", "id", "on", "repayment", "subject", "event", "shipment", "list"));
    fields.put(SEEN, subject.seen());
    fields.put(REVIEWED, action.review());
    Html preview =
        WITH_PREVIEW.contains(title)
            ? tag(
                "button",
                Map.of("formaction", "act?" + PREVIEW + "=true"),
                context.translate(Message.PREVIEW))
            : Html.NOTHING;
    Html buttons =
        html.buttons(
            title, context.translate(title), preview, html.link(subject.address(), Message.BACK));
    return tag(
        "div",
        html.section(title, html.form("act", fields, subject.facts(), action.inputs(), buttons)),
        subject.history());
  }

  Html withoutForm(ActionTarget subject, Html reason) {
    return tag(
        "div",
        new LocalizedHtml(context)
            .section(title, reason, subject.facts(), tag("p", subject.link())),
        subject.history());
  }

  /**
   * Renders the submitted form for a retry, with the same values and idempotency key. Does not read
   * the database.
   */
  Html renderRetry() {
    var html = new LocalizedHtml(context);
    long id = context.number("id");
    Html subject =
        id > 0
            ? tag("a", Map.of("href", "find?q=" + id), context.translate(Message.OPEN_HISTORY))
            : Html.NOTHING;
    return html.section(
        title,
        tag("p", context.translate(Message.HOW_TO_FIND_OUT)),
        html.form(
            "act",
            context.parameters(),
            html.buttons(Message.SUBMIT_AGAIN, context.translate(Message.SUBMIT_AGAIN), subject)));
  }
}
