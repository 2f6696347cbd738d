package io.orderingengine.spring.console.internal.action;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.spring.console.internal.action.PreparedAction.ActionTarget;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PrefilledFields;
import io.orderingengine.spring.console.internal.page.SubmissionCache;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Renders the pages of a {@link SingleAction} for one request. */
record ActionForm(Message title, PageContext context) {

  private static final String REVIEWED = "reviewed";
  private static final String ENTERED = "entered";
  private static final String PREVIEW = "preview";
  private static final Map<String, String> TO_PREVIEW = Map.of("formaction", "act?preview=true");

  /** The texts around the total of a form that shows it beside the inputs. */
  private record Summary(Message heading, Message hint, Message button) {}

  private static final Summary REFUND =
      new Summary(Message.REFUND_LINES, Message.REVIEW_FIRST, Message.REVIEW_REFUND);
  private static final Map<Message, Summary> SUMMARIES =
      Map.of(
          Message.REFUND_ITEMS,
          REFUND,
          Message.REFUND_ORDER,
          REFUND,
          Message.EDIT_ORDER,
          new Summary(Message.EDIT_QUOTE, Message.EDIT_REVIEW_FIRST, Message.REVIEW_EDIT));

  /** The fields that the operator does not edit. */
  private static final Set<String> CONTROL_FIELDS =
      Set.of(
          PageContext.SEEN,
          REVIEWED,
          ENTERED,
          PREVIEW,
          PageContext.KEY,
          PageContext.PRESSED,
          PageContext.DIFFERENCE,
          LocalizedHtml.CONFIRMED);

  /**
   * Returns whether the entity has changed since the form was rendered. The form field {@code seen}
   * holds the entity's state at that time. The state can have several parts separated by "@". If
   * the request omits trailing parts, as a script might, only the leading parts are compared.
   */
  boolean isStale(PreparedAction action) {
    String seen = context.parameter(PageContext.SEEN);
    return !seen.isEmpty() && !(action.target().seen() + "@").startsWith(seen + "@");
  }

  /**
   * Returns whether the action requires a click on the submit button, but the form was posted
   * without one.
   */
  boolean isMissingButtonClick() {
    return !context.parameter(PageContext.SEEN).isEmpty()
        && !LocalizedHtml.isConfirmed(title, context);
  }

  /**
   * Returns whether the operator must confirm the form again: a review is required or was shown,
   * and the form has changed since. A script is held only to the review's text, because it need not
   * send the same fields twice.
   */
  boolean needsReview(PreparedAction action) {
    if (!context.parameter(PREVIEW).isEmpty()) {
      return true;
    }
    String shown = context.parameter(REVIEWED);
    if (context.parameter(PageContext.SEEN).isEmpty()
        || action.review().equals(Review.NO_OBJECTION)
        || (shown.isEmpty() && !action.review().isRequired())) {
      return false;
    }
    boolean isPressed = context.isFromBrowser() || LocalizedHtml.needsButton(title);
    return (action.review().isRequired() && action.review().problem() != null)
        || !shown.equals(action.review().text())
        || (isPressed && !context.parameter(ENTERED).equals(digestOfInputs()));
  }

  private String digestOfInputs() {
    Map<String, String> inputs =
        context.parameters(context.parameters().keySet().toArray(String[]::new));
    inputs
        .keySet()
        .removeIf(name -> CONTROL_FIELDS.contains(name) || PrefilledFields.isDigest(name));
    inputs.put("do", postedCode());
    return SubmissionCache.digest("", inputs).toString();
  }

  private String postedCode() {
    return context.parameter("do");
  }

  Html render(PreparedAction action) {
    if (action.inputs() == null) {
      return withoutForm(
          action.target(),
          Html.note(
              "review", List.of(context.translate(Message.NOT_POSSIBLE), " ", action.refusal())));
    }
    var html = new LocalizedHtml(context);
    ActionTarget subject = action.target();
    Map<String, Object> fields =
        new TreeMap<>(
            context.parameters("id", "on", "repayment", "subject", "event", "shipment", "list"));
    fields.put("do", postedCode());
    fields.put(PageContext.SEEN, subject.seen());
    fields.put(REVIEWED, action.review().text());
    fields.put(ENTERED, digestOfInputs());
    Html content =
        SUMMARIES.containsKey(title)
            ? withSummary(action)
            : tag(
                "div",
                subject.facts(),
                tag("div", action.inputs(), action.review().render()),
                buttons(action));
    return tag("div", html.section(title, html.form("act", fields, content)), subject.history());
  }

  /** Puts the total and its button beside the inputs, where they stay in view. */
  private Html withSummary(PreparedAction action) {
    var html = new LocalizedHtml(context);
    Review review = action.review();
    boolean isReviewed = !review.text().isEmpty();
    return tag(
        "div",
        Map.of("class", "with-summary"),
        tag("div", action.target().facts(), action.inputs()),
        tag(
            "aside",
            tag("h3", context.translate(summary().heading)),
            isReviewed ? review.render() : html.hint(summary().hint),
            isReviewed
                ? buttons(action)
                : html.buttons(
                    summary().button,
                    TO_PREVIEW,
                    context.translate(summary().button),
                    back(action))));
  }

  private Summary summary() {
    return SUMMARIES.getOrDefault(title, REFUND);
  }

  /** After an edit, console.js gives a button that pays the label in {@code data-review}. */
  private Html buttons(PreparedAction action) {
    boolean pays = !action.payout().isEmpty();
    return new LocalizedHtml(context)
        .buttons(
            title,
            pays ? Map.of("data-review", context.translate(summary().button)) : Map.of(),
            context.translate(title) + (pays ? ": " + action.payout() : ""),
            back(action));
  }

  private Html back(PreparedAction action) {
    return new LocalizedHtml(context).link(action.target().address(), Message.BACK);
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
