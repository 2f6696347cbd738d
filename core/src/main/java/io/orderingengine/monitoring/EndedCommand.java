package io.orderingengine.monitoring;

import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A finished command. Immutable.
 *
 * @param kind the kind of command, such as {@code order}, {@code pay} or {@code cancel}
 * @param rejection the reason if it was rejected, or null
 * @param failure the exception that the caller gets, or null
 * @param time the time from the call to its result
 * @param waited the part of {@code time} before the command was first decided: waiting in the queue
 *     and reading rows
 * @param attempts the number of times it was decided: more than once after conflicts, 0 if it timed
 *     out before
 * @param userId whose command failed with an exception, if it names a user; otherwise null
 * @param orderId which order it was about, if it failed and names one; otherwise null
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
   * A command without a user or an order.
   *
   * @deprecated Use the canonical constructor, which also takes {@code userId} and {@code orderId}.
   */
  @Deprecated
  public EndedCommand(
      String kind,
      @Nullable Rejection rejection,
      @Nullable Throwable failure,
      Duration time,
      Duration waited,
      int attempts) {
    this(kind, rejection, failure, time, waited, attempts, null, null);
  }

  /**
   * The result as one word: {@code ACCEPTED}, the code of the rejection, or the simple name of the
   * exception's class.
   */
  public String result() {
    if (failure != null) {
      return failure.getClass().getSimpleName();
    }
    return rejection == null ? "ACCEPTED" : rejection.code();
  }
}
