package io.orderingengine.spring.console.internal.action;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.spring.console.BackgroundRead;
import io.orderingengine.spring.console.internal.action.PreparedAction.ActionTarget;
import io.orderingengine.spring.console.internal.page.FormPage;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.PageResponse;
import io.orderingengine.spring.console.internal.page.PrefilledFields;
import io.orderingengine.spring.console.internal.page.SubmissionCache;
import io.orderingengine.spring.console.internal.page.SubmissionCache.Submission;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.springframework.http.HttpStatus;

/**
 * An operator action on one entity. The action either makes exactly the change that its
 * confirmation page showed, or asks for confirmation again.
 *
 * <p>The form carries the displayed state and an idempotency key, so any process can handle it. On
 * submit, the action is prepared again, and the current state is compared with the displayed state.
 * The engine's conditional commands detect changes between that comparison and the commit. A
 * resubmitted form gets the original result from {@link SubmissionCache} or from the engine's
 * replay. If neither has a result, the form is rejected as stale.
 *
 * <p>A scripted client may omit the field {@code seen}, which holds the displayed state. Its
 * request then applies to the current state.
 *
 * @param timeout how long a submission waits to read the current state
 */
public record SingleAction(
    Message title,
    Function<PageContext, PreparedAction> prepare,
    PageReadLimiter reads,
    ActionLog actionLog,
    SubmissionCache submissions,
    Duration timeout)
    implements FormPage {

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> page(context, prepare.apply(context)), context);
  }

  /**
   * Renders the confirmation page, or an error if the entity has changed since the link was
   * created. The link contains the entity's state, so that the browser's Back button cannot reopen
   * a submitted form as a new form.
   */
  private Html page(PageContext context, PreparedAction action) {
    var form = new ActionForm(title, context);
    return form.isStale(action)
        ? form.withoutForm(action.target(), Html.alert("problem", context.translate(Message.STALE)))
        : form.render(action);
  }

  @Override
  public PageResponse submit(PageContext context) {
    Submission submission = submissions.of(context);
    synchronized (submission) {
      if (submission.repeat != null) {
        return submission.repeat;
      }
      try {
        return attempt(new ActionForm(title, context), submission);
      } catch (InvalidInputException | InvalidArgumentException invalid) {
        throw invalid;
      } catch (RuntimeException failure) {
        return failed(context, submission, failure);
      }
    }
  }

  private PageResponse attempt(ActionForm form, Submission submission) {
    PageContext context = form.context();
    PreparedAction action = read(context);
    if (form.isStale(action)) {
      return stale(form, action, submission);
    }
    if (form.isMissingButtonClick() || form.needsReview(action)) {
      InvalidInputException problem = action.review().problem();
      return problem != null
          ? invalid(context, problem)
          : PageResponse.page(
              HttpStatus.OK,
              Html.alert("notice", context.translate(Message.REVIEW)),
              form.render(action));
    }
    try {
      return run(action, submission)
          .fold(
              done -> done(context, action.target(), done, submission),
              rejection -> rejected(form, rejection, submission));
    } catch (InvalidInputException | InvalidArgumentException invalid) {
      return invalid(context, invalid);
    }
  }

  /** Shows the form again with the reason, which also stands at the field that it concerns. */
  private PageResponse invalid(PageContext context, RuntimeException invalid) {
    PageContext marked =
        invalid instanceof InvalidInputException input ? context.with(input) : context;

    return PageResponse.page(
        HttpStatus.BAD_REQUEST,
        Html.alert("problem", context.translate(Message.NOT_CHANGED, context.describe(invalid))),
        renderAgain(marked, read(marked)));
  }

  /**
   * Renders a submitted form. If it is outdated, its untouched fields take their current values.
   */
  private Html renderAgain(PageContext context, PreparedAction action) {
    var form = new ActionForm(title, context);
    PageContext edited = PrefilledFields.withoutUntouched(context);
    return form.isStale(action) && !edited.equals(context)
        ? new ActionForm(title, edited).render(read(edited))
        : form.render(action);
  }

  /**
   * Reads the entity's current state and prepares the action. The read has its own timeout, which
   * is shorter than a connection pool's timeout. If the read times out, the action's command never
   * runs.
   */
  private PreparedAction read(PageContext context) {
    try {
      return new BackgroundRead<>("ordering-engine-console", () -> prepare.apply(context))
          .get(timeout);
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof RuntimeException cause
          ? cause
          : new StoreTimeoutException(failure.toString(), failure);
    }
  }

  private static Outcome<ActionResult> run(PreparedAction action, Submission submission) {
    try {
      return action.command().get();
    } catch (StoreException | InvalidInputException | InvalidArgumentException nothingWritten) {
      throw nothingWritten;

    } catch (RuntimeException other) {
      submission.isInDoubt = true;
      throw other;
    }
  }

  private PageResponse stale(ActionForm form, PreparedAction action, Submission submission) {
    PageContext context = form.context();
    return replay(form, action)
        .map(done -> done(context, action.target(), done.repeated(), submission))
        .orElseGet(
            () ->
                PageResponse.page(
                    HttpStatus.CONFLICT,
                    Html.alert("problem", context.translate(Message.STALE)),
                    renderAgain(context, action)));
  }

  private static Optional<ActionResult> replay(ActionForm form, PreparedAction action) {
    try {
      return form.context().key().isEmpty() ? Optional.empty() : action.replay().get();
    } catch (InvalidInputException | InvalidArgumentException neverAccepted) {
      return Optional.empty();
    }
  }

  private PageResponse done(
      PageContext context, ActionTarget subject, ActionResult done, Submission submission) {
    submission.repeat = reply(context, subject, done.repeated());
    actionLog.add(context, title, subject.link(), done.logText(context));
    return reply(context, subject, done);
  }

  private static PageResponse reply(PageContext context, ActionTarget subject, ActionResult done) {
    return ActionResultType.BANNER_NOTICES.containsAll(done.notices().keySet())
        ? PageResponse.redirect(ActionResultType.url(subject.address(), done))
        : PageResponse.page(
            HttpStatus.OK, Html.alert("notice", done.text(context)), subject.link());
  }

  /**
   * Handles a rejected command. First reads the entity's state again, because another process might
   * have handled the same form concurrently.
   */
  private PageResponse rejected(ActionForm form, Rejection rejection, Submission submission) {
    PageContext context = form.context();
    PreparedAction action = read(context);
    if (form.isStale(action)) {
      return stale(form, action, submission);
    }
    String reason = context.translate(Message.NOT_CHANGED, context.describe(rejection));
    actionLog.add(context, title, action.target().link(), reason);
    return PageResponse.page(
        HttpStatus.CONFLICT, Html.alert("problem", reason), form.render(action));
  }

  private PageResponse failed(
      PageContext context, Submission submission, RuntimeException failure) {
    String verdict =
        context.translate(submission.isInDoubt ? Message.OUTCOME_UNKNOWN : Message.NOT_STORED);
    actionLog.add(context, title, tag("span", context.parameter("id")), verdict + " " + failure);
    return PageResponse.page(
        HttpStatus.SERVICE_UNAVAILABLE,
        Html.alert("problem", verdict),
        context.key().isEmpty() ? Html.NOTHING : new ActionForm(title, context).renderRetry());
  }
}
