package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.spring.console.Confirmation.Subject;
import java.util.Map;
import java.util.TreeMap;

/** Renders the pages of a {@link SingleAction} for one request. */
record ActionForm(Message title, PageContext context) {

  static final String SEEN = "seen";
  private static final String REVIEWED = "reviewed";

  /**
   * Returns whether the entity has changed since the form was rendered, by comparing the field {@code seen} with the current state. If the state has several parts separated by "@", a scripted client may send only the leading parts.
   */
  boolean isStale(Confirmation now) {
    String seen = context.parameter(SEEN);
    return !seen.isEmpty() && !(now.subject().seen() + "@").startsWith(seen + "@");
  }

  /**
   * Returns whether the action requires a click on its submit button, and the form was posted without that click.
   */
  boolean lacksButton() {
    return !context.parameter(SEEN).isEmpty() && !LocalizedHtml.isConfirmed(title, context);
  }

  /**
   * Returns whether the operator has not yet seen the effect of the entered values, and must therefore confirm the form again.
   */
  boolean lacksReview(Confirmation now) {
    return !context.parameter(SEEN).isEmpty()
        && !now.review().isEmpty()
        && !context.parameter(REVIEWED).equals(now.review());
  }

  Html of(Confirmation now) {
    if (now.inputs() == null) {
      return withoutForm(now.subject(), Html.note("review", context.say(Message.NOT_POSSIBLE)));
    }
    var html = new LocalizedHtml(context);
    Subject subject = now.subject();
    Map<String, Object> fields =
        new TreeMap<>(
            context.parameters(
                "do", "id", "on", "repayment", "subject", "event", "shipment", "list"));
    fields.put(SEEN, subject.seen());
    fields.put(REVIEWED, now.review());
    Html buttons =
        html.buttons(title, context.say(title), html.link(subject.address(), Message.BACK));
    return tag(
        "div",
        html.section(title, html.form("act", fields, subject.facts(), now.inputs(), buttons)),
        subject.history());
  }

  Html withoutForm(Subject subject, Html reason) {
    return tag(
        "div",
        new LocalizedHtml(context)
            .section(title, reason, subject.facts(), tag("p", subject.link())),
        subject.history());
  }

  /**
   * Renders the submitted form for a retry, with the same values and idempotency key. Does not read the database.
   */
  Html again() {
    var html = new LocalizedHtml(context);
    long id = context.number("id");
    Html subject =
        id > 0
            ? tag("a", Map.of("href", "find?q=" + id), context.say(Message.OPEN_HISTORY))
            : Html.NOTHING;
    return html.section(
        title,
        tag("p", context.say(Message.HOW_TO_FIND_OUT)),
        html.form(
            "act",
            context.parameters(),
            html.buttons(Message.SUBMIT_AGAIN, context.say(Message.SUBMIT_AGAIN), subject)));
  }
}
