package io.orderingengine.spring.console;

import io.orderingengine.value.Outcome;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result of a dry run. The outcome is unknown if the application's decorator or store does not
 * support the call.
 *
 * @param isOffered whether the console offers the action
 */
record Preview<T>(@Nullable Outcome<T> outcome, boolean isOffered) {
  static <T> Preview<T> of(Supplier<Outcome<T>> dryRun) {
    try {
      Outcome<T> outcome = dryRun.get();
      return new Preview<>(outcome, outcome.isAccepted());
    } catch (UnsupportedOperationException olderApplication) {
      return new Preview<>(null, false);
    }
  }

  boolean isKnown() {
    return outcome != null;
  }

  /** Offers a plausible action whose outcome is unknown. The engine then decides on submission. */
  Preview<T> ifUnknown(boolean isPlausible) {
    return isKnown() ? this : new Preview<>(null, isPlausible);
  }

  /** Withdraws the offer if the command is accepted, but has no effect. */
  Preview<T> onlyIf(Predicate<T> hasEffect) {
    return new Preview<>(outcome, result().filter(hasEffect).isPresent());
  }

  Optional<T> result() {
    return outcome == null || !isOffered ? Optional.empty() : Optional.of(outcome.orElseThrow());
  }

  /** Returns why the action is not offered. */
  String refusal(PageContext context) {
    return outcome == null
        ? context.translate(Message.NOT_SUPPORTED)
        : outcome.fold(unchanged -> context.translate(Message.NO_EFFECT), context::describe);
  }
}
