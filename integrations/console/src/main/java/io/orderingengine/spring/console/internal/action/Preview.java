package io.orderingengine.spring.console.internal.action;

import io.orderingengine.order.Orders;
import io.orderingengine.payment.Payments;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The result of a dry run. The outcome is unknown if the application's decorator or store does not
 * support the call.
 *
 * @param isOffered whether the console offers the action
 */
public record Preview<T>(@Nullable Outcome<T> outcome, boolean isOffered) {
  /** Wraps a dry run's outcome, so that an application's proxy does not take it for a command. */
  public static <T> Preview<T> of(Orders orders, Function<Orders, Outcome<T>> command) {
    return TolerantReads.orElse(
        () -> orders.preview(dryRun -> of(command.apply(dryRun))), Preview::unknown);
  }

  public static <T> Preview<T> of(Payments payments, Function<Payments, Outcome<T>> command) {
    return TolerantReads.orElse(
        () -> payments.preview(dryRun -> of(command.apply(dryRun))), Preview::unknown);
  }

  private static <T> Preview<T> of(Outcome<T> outcome) {
    return new Preview<>(outcome, outcome.isAccepted());
  }

  private static <T> Preview<T> unknown() {
    return new Preview<>(null, false);
  }

  public boolean isKnown() {
    return outcome != null;
  }

  public boolean isRejectedWith(Class<? extends Rejection> type) {
    return outcome != null && outcome.rejection().filter(type::isInstance).isPresent();
  }

  /** Offers a plausible action whose outcome is unknown. The engine then decides on submission. */
  public Preview<T> ifUnknown(boolean isPlausible) {
    return isKnown() ? this : new Preview<>(null, isPlausible);
  }

  /** Withdraws the offer if the command is accepted, but has no effect. */
  public Preview<T> onlyIf(Predicate<T> hasEffect) {
    return new Preview<>(outcome, result().filter(hasEffect).isPresent());
  }

  public Optional<T> result() {
    return outcome == null || !isOffered ? Optional.empty() : Optional.of(outcome.orElseThrow());
  }

  /** Returns why the action is not offered. */
  public String refusal(PageContext context) {
    return outcome == null
        ? context.translate(Message.NOT_SUPPORTED)
        : outcome.fold(unchanged -> context.translate(Message.NO_EFFECT), context::describe);
  }
}
