package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.spring.console.Confirmation.Done;
import io.orderingengine.value.Rejection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.springframework.http.HttpStatus;

/**
 * An action on one entity, which changes exactly what its confirmation page showed, or asks again.
 *
 * <p>The form carries the state that was shown. On submit, the confirmation is prepared again and
 * compared with the form, and the engine's conditional commands cover the time until the commit. So
 * any process can handle the form, and a repeated form is stale.
 *
 * <p>A program may post without the field {@code seen}. It has seen no page, so its request applies
 * to the current state.
 */
record SingleAction(
    Message title, Function<PageContext, Confirmation> prepare, BoundedReads reads, Journal journal)
    implements FormPage {
  static final String SEEN = "seen";
  private static final String REVIEWED = "reviewed";

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> page(context, prepare.apply(context)), context);
  }

  /**
   * A link may name a state too, so that the browser's Back button does not reload a used form as a
   * fresh one.
   */
  private Html page(PageContext context, Confirmation now) {
    return isStale(context, now) ? withoutForm(context, now, Message.STALE) : form(context, now);
  }

  /** A program may omit what follows an {@code @}: it sends a stock without its time. */
  private static boolean isStale(PageContext context, Confirmation now) {
    String seen = context.parameter(SEEN);
    return !seen.isEmpty() && !(now.seen() + "@").startsWith(seen + "@");
  }

  private Html withoutForm(PageContext context, Confirmation now, Message reason) {
    var html = new LocalizedHtml(context);
    return html.section(
        title, Html.alert("problem", context.say(reason)), now.content(), tag("p", now.link()));
  }

  private Html form(PageContext context, Confirmation now) {
    var html = new LocalizedHtml(context);
    Html back = html.link(now.address(), Message.BACK);
    if (!now.isPossible()) {
      return withoutForm(context, now, Message.NOT_POSSIBLE);
    }
    Map<String, Object> fields =
        new TreeMap<>(context.parameters("do", "id", "on", "repayment", "subject", "event"));
    fields.put(SEEN, now.seen());
    fields.put(REVIEWED, now.review());
    return html.section(
        title,
        html.form("act", fields, now.content(), html.buttons(title, context.say(title), back)));
  }

  @Override
  public Reply submit(PageContext context) {
    Confirmation now = prepare.apply(context);
    if (isStale(context, now)) {
      return askAgain(HttpStatus.CONFLICT, context.say(Message.STALE), context, now);
    }
    if (!context.parameter(SEEN).isEmpty()
        && !now.review().isEmpty()
        && !context.parameter(REVIEWED).equals(now.review())) {
      return Reply.page(
          HttpStatus.OK, Html.alert("notice", context.say(Message.REVIEW)), form(context, now));
    }
    try {
      return now.command()
          .get()
          .fold(done -> done(context, now, done), rejection -> rejected(context, now, rejection));
    } catch (InvalidInput | InvalidArgumentException invalid) {
      return askAgain(
          HttpStatus.BAD_REQUEST,
          context.say(Message.NOT_CHANGED, context.say(invalid)),
          context,
          now);
    } catch (RuntimeException failure) {
      journal.add(
          context, title, now.link(), context.say(failure)); // the change may have been stored
      throw failure;
    }
  }

  private Reply done(PageContext context, Confirmation now, Done done) {
    String notice = done.notice(context);
    if (notice.isEmpty()) {
      journal.add(context, title, now.link(), done.detail());
      return Reply.redirect(
          now.address() + (now.address().contains("?") ? "&" : "?") + PageFrame.SAVED + "=true");
    }
    journal.add(context, title, now.link(), done.detail() + ". " + notice);
    return Reply.page(
        HttpStatus.OK, Html.alert("notice", context.say(Message.SAVED) + " " + notice), now.link());
  }

  private Reply rejected(PageContext context, Confirmation before, Rejection rejection) {
    String reason = context.say(Message.NOT_CHANGED, context.say(rejection));
    journal.add(context, title, before.link(), reason);
    return askAgain(HttpStatus.CONFLICT, reason, context, prepare.apply(context));
  }

  private Reply askAgain(HttpStatus status, String reason, PageContext context, Confirmation now) {
    return Reply.page(status, Html.alert("problem", reason), form(context, now));
  }
}
