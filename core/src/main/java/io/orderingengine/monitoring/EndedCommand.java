package io.orderingengine.monitoring;

import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result and timing of a completed command. Immutable.
 *
 * @param kind the kind of command, such as {@code order}, {@code pay} or {@code cancel}
 * @param rejection the reason if the command was rejected, or null
 * @param failure the exception thrown to the caller, or null
 * @param time the time from the call to its result, including the lookup of an order or a product
 * @param waited the time spent waiting in the queue and reading rows before the command was first
 *     evaluated; included in {@code time}
 * @param attempts the number of times the command was evaluated: more than 1 after conflicts, and 0
 *     if it ended before the first attempt
 * @param userId the command's user, if the command failed with an exception and refers to a user;
 *     otherwise null
 * @param orderId the command's order, if the command failed with an exception and refers to an
 *     order; otherwise null
 */
public record EndedCommand(
    String kind,
    @Nullable Rejection rejection,
    @Nullable Throwable failure,
    Duration time,
    Duration waited,
    int attempts,
    @Nullable UserId userId,
    @Nullable OrderId orderId) {
  /**
   * Returns the result as a single word: {@code ACCEPTED}, the rejection's code, or the exception's
   * simple class name.
   */
  public String result() {
    if (failure != null) {
      return failure.getClass().getSimpleName();
    }
    return rejection == null ? "ACCEPTED" : rejection.code();
  }
}
