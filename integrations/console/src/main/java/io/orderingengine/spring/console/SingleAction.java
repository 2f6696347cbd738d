package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.spring.console.Confirmation.Subject;
import io.orderingengine.spring.console.Submissions.Submission;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.springframework.http.HttpStatus;

/**
 * An operator action on one entity. The action either makes exactly the change that its confirmation page showed, or asks for confirmation again.
 * 
 * <p>The form carries the displayed state and an idempotency key, so any process can handle it. On submit, the action is prepared again, and the current state is compared with the displayed state. The engine's conditional commands detect changes between that comparison and the commit. A resubmitted form gets the original result from {@link Submissions} or from the engine's replay. If neither has a result, the form is rejected as stale.
 * 
 * <p>A scripted client may omit the field {@code seen}, which holds the displayed state. Its request then applies to the current state.
 * 
 * @param timeout how long a submission waits to read the current state
 */
record SingleAction(
    Message title,
    Function<PageContext, Confirmation> prepare,
    BoundedReads reads,
    Journal journal,
    Submissions submissions,
    Duration timeout)
    implements FormPage {

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> page(context, prepare.apply(context)), context);
  }

  /**
   * Renders the confirmation page, or an error if the URL carries an outdated state. The state in the URL prevents the browser's Back button from reloading a submitted form as a new form.
   */
  private Html page(PageContext context, Confirmation now) {
    var form = new ActionForm(title, context);
    return form.isStale(now)
        ? form.withoutForm(now.subject(), Html.alert("problem", context.say(Message.STALE)))
        : form.of(now);
  }

  @Override
  public Reply submit(PageContext context) {
    Submission submission = submissions.of(context);
    synchronized (submission) {
      if (submission.repeat != null) {
        return submission.repeat;
      }
      try {
        return attempt(new ActionForm(title, context), submission);
      } catch (InvalidInput | InvalidArgumentException invalid) {
        throw invalid;
      } catch (RuntimeException failure) {
        return failed(context, submission, failure);
      }
    }
  }

  private Reply attempt(ActionForm form, Submission submission) {
    PageContext context = form.context();
    Confirmation now = read(context);
    if (form.isStale(now)) {
      return stale(form, now, submission);
    }
    if (form.lacksButton() || form.lacksReview(now)) {
      return Reply.page(
          HttpStatus.OK, Html.alert("notice", context.say(Message.REVIEW)), form.of(now));
    }
    try {
      return run(now, submission)
          .fold(
              done -> done(context, now.subject(), done, submission),
              rejection -> rejected(form, rejection, submission));
    } catch (InvalidInput | InvalidArgumentException invalid) {
      String reason = context.say(Message.NOT_CHANGED, context.say(invalid));
      return Reply.page(HttpStatus.BAD_REQUEST, Html.alert("problem", reason), form.of(now));
    }
  }

  /**
   * Prepares the action from the current state, with a timeout that is shorter than a connection pool's. If the read times out, the command never runs.
   */
  private Confirmation read(PageContext context) {
    try {
      return new BackgroundRead<>("ordering-engine-console", () -> prepare.apply(context))
          .get(timeout);
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof RuntimeException cause
          ? cause
          : new StoreTimeoutException(failure.toString(), failure);
    }
  }

  private static Outcome<Done> run(Confirmation now, Submission submission) {
    try {
      return now.command().get();
    } catch (StoreException | InvalidInput | InvalidArgumentException nothingWritten) {
      throw nothingWritten;
    } catch (RuntimeException other) {
      submission.isInDoubt = true;
      throw other;
    }
  }

  private Reply stale(ActionForm form, Confirmation now, Submission submission) {
    PageContext context = form.context();
    return replay(form, now)
        .map(done -> done(context, now.subject(), done.repeated(), submission))
        .orElseGet(
            () ->
                Reply.page(
                    HttpStatus.CONFLICT,
                    Html.alert("problem", context.say(Message.STALE)),
                    form.of(now)));
  }

  private static Optional<Done> replay(ActionForm form, Confirmation now) {
    try {
      return form.context().key().isEmpty() ? Optional.empty() : now.replay().get();
    } catch (InvalidInput | InvalidArgumentException neverAccepted) {
      return Optional.empty();
    }
  }

  private Reply done(PageContext context, Subject subject, Done done, Submission submission) {
    submission.repeat = reply(context, subject, done.repeated());
    journal.add(context, title, subject.link(), done.logged(context));
    return reply(context, subject, done);
  }

  private static Reply reply(PageContext context, Subject subject, Done done) {
    return done.notices().isEmpty()
        ? Reply.redirect(Result.address(subject.address(), done))
        : Reply.page(HttpStatus.OK, Html.alert("notice", done.text(context)), subject.link());
  }

  /**
   * Handles a rejected command. Reads the state again first, because another process may have handled the same form concurrently.
   */
  private Reply rejected(ActionForm form, Rejection rejection, Submission submission) {
    PageContext context = form.context();
    Confirmation now = read(context);
    if (form.isStale(now)) {
      return stale(form, now, submission);
    }
    String reason = context.say(Message.NOT_CHANGED, context.say(rejection));
    journal.add(context, title, now.subject().link(), reason);
    return Reply.page(HttpStatus.CONFLICT, Html.alert("problem", reason), form.of(now));
  }

  private Reply failed(PageContext context, Submission submission, RuntimeException failure) {
    String verdict =
        context.say(submission.isInDoubt ? Message.OUTCOME_UNKNOWN : Message.NOT_STORED);
    journal.add(context, title, tag("span", context.parameter("id")), verdict + " " + failure);
    return Reply.page(
        HttpStatus.SERVICE_UNAVAILABLE,
        Html.alert("problem", verdict),
        context.key().isEmpty() ? Html.NOTHING : new ActionForm(title, context).again());
  }
}
