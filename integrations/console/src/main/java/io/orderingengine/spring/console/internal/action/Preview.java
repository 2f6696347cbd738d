package io.orderingengine.spring.console.internal.action;

import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The result of a dry run.
 *
 * @param isOffered whether the console offers the action
 */
public record Preview<T>(Outcome<T> outcome, boolean isOffered) {
  public static <T> Preview<T> of(Outcome<T> outcome) {
    return new Preview<>(outcome, outcome.isAccepted());
  }

  /** Returns the rejection if it has this type. */
  public <R extends Rejection> Optional<R> rejection(Class<R> type) {
    return outcome.rejection().filter(type::isInstance).map(type::cast);
  }

  /** Withdraws the offer if the command is accepted, but has no effect. */
  public Preview<T> onlyIf(Predicate<T> hasEffect) {
    return new Preview<>(outcome, result().filter(hasEffect).isPresent());
  }

  public Optional<T> result() {
    return isOffered ? Optional.of(outcome.orElseThrow()) : Optional.empty();
  }

  /** Returns why the action is not offered. */
  public String refusal(PageContext context) {
    return outcome.fold(unchanged -> context.translate(Message.NO_EFFECT), context::describe);
  }
}
