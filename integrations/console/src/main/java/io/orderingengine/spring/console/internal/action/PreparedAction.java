package io.orderingengine.spring.console.internal.action;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.value.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator action on one entity, prepared from the entity's current state. Holds the content of
 * the confirmation page, and the command to run on submit.
 *
 * @param inputs the input fields and the description of the action's effect, or null if the action
 *     is not available
 * @param review the effect of the entered values, which the form shows below the inputs
 * @param payout the amount that the submit button pays, and where it goes; empty if it pays none
 * @param command makes the change, provided that the entity has not changed since it was displayed
 * @param replay looks up the result of an earlier submission of a stale form, without changing data
 * @param refusal why the action is not available, as text or markup
 */
public record PreparedAction(
    ActionTarget target,
    @Nullable Html inputs,
    Review review,
    String payout,
    Supplier<Outcome<ActionResult>> command,
    Supplier<Optional<ActionResult>> replay,
    Object refusal) {

  /**
   * The entity that an action changes.
   *
   * @param address the URL of the page that shows the result
   * @param seen the displayed state, such as an order's version; the form is stale once this value
   *     changes
   * @param facts the details shown above the inputs
   * @param history the history shown below the form
   */
  public record ActionTarget(String address, String name, Object seen, Html facts, Html history) {

    public Html link() {
      return tag("a", Map.of("href", address), name);
    }
  }

  public PreparedAction(
      ActionTarget subject, @Nullable Html inputs, Supplier<Outcome<ActionResult>> command) {
    this(subject, inputs, Review.NONE, "", command, Optional::empty, "");
  }

  public PreparedAction withReview(Review values) {
    return new PreparedAction(target, inputs, values, payout, command, replay, refusal);
  }

  public PreparedAction paying(String money) {
    return new PreparedAction(target, inputs, review, money, command, replay, refusal);
  }

  public PreparedAction withReplay(Supplier<Optional<ActionResult>> earlier) {
    return new PreparedAction(target, inputs, review, payout, command, earlier, refusal);
  }

  /** Returns a copy that shows a reason instead of the form. */
  public PreparedAction refused(Object reason) {
    return new PreparedAction(target, null, Review.NONE, "", command, replay, reason);
  }

  public PreparedAction offeredIf(boolean isOffered, String reason) {
    return isOffered ? this : refused(reason);
  }

  public PreparedAction offeredIf(Preview<?> preview, PageContext context) {
    return offeredIf(preview.isOffered(), preview.refusal(context));
  }

  /**
   * Returns a copy that handles a stale form by running the command again. The command must pass
   * the form's idempotency key and the displayed entity version to the engine. The engine then
   * either returns the original result or rejects the command.
   */
  public PreparedAction withEngineReplay() {
    return withReplay(() -> command.get().fold(Optional::of, rejection -> Optional.empty()));
  }

  /**
   * Runs an engine call that uses several commits. Converts a store failure to an {@link
   * OutcomeUnknownException}, because some of the commits may have succeeded.
   */
  public static <T> T runMultiCommit(Supplier<T> call) {
    try {
      return call.get();
    } catch (StoreException failure) {
      throw new OutcomeUnknownException(failure.toString(), failure);
    }
  }

  /**
   * Runs a read whose command has already committed. Whatever it throws, the action has succeeded,
   * and an error would invite a retry.
   */
  public static <T> T afterCommit(Supplier<T> query, T fallback) {
    try {
      return query.get();
    } catch (RuntimeException failure) {
      System.getLogger("io.orderingengine.console")
          .log(System.Logger.Level.DEBUG, "a detail of an action's result cannot be read", failure);
      return fallback;
    }
  }
}
