package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.value.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What an action would do to one entity in its current state.
 *
 * @param inputs the consequences and the input fields, or null if the action is not available
 * @param review the typed values if the inputs show consequences of them, otherwise empty. The
 *     operator must have seen those too
 * @param command makes the change, on the condition that the entity is still as seen
 * @param replay looks up the result of an earlier submission of a stale form, and changes nothing
 */
record Confirmation(
    Subject subject,
    @Nullable Html inputs,
    String review,
    Supplier<Outcome<Done>> command,
    Supplier<Optional<Done>> replay) {

  /**
   * The entity that an action changes.
   *
   * @param address the page that shows the result
   * @param seen the state that is shown, such as an order's version. The form is stale once it
   *     differs
   * @param facts shown above the inputs
   * @param history shown below the form
   */
  record Subject(String address, String name, Object seen, Html facts, Html history) {

    Html link() {
      return tag("a", Map.of("href", address), name);
    }
  }

  Confirmation(Subject subject, @Nullable Html inputs, Supplier<Outcome<Done>> command) {
    this(subject, inputs, "", command, Optional::empty);
  }

  Confirmation withReview(String values) {
    return new Confirmation(subject, inputs, values, command, replay);
  }

  Confirmation withReplay(Supplier<Optional<Done>> earlier) {
    return new Confirmation(subject, inputs, review, command, earlier);
  }

  /**
   * Returns a copy for a command that passes the form's key and version to the engine. Under a
   * stale version, the engine either replays the command or rejects it.
   */
  Confirmation keyed() {
    return withReplay(() -> command.get().fold(Optional::of, rejection -> Optional.empty()));
  }

  /** Runs a call that commits more than once, so that a failure may leave a part stored. */
  static <T> T inSteps(Supplier<T> call) {
    try {
      return call.get();
    } catch (StoreException failure) {
      throw new OutcomeUnknownException(failure.toString(), failure);
    }
  }
}
