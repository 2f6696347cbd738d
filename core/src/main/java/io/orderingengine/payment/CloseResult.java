package io.orderingengine.payment;

import io.orderingengine.support.Require;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a {@link PaymentCloser}. Immutable.
 *
 * @param events the events to record for the order
 * @param checkAgainAfter when to ask again, or null if the payment is closed
 */
public record CloseResult(List<PaymentEvent> events, @Nullable Duration checkAgainAfter) {
  /** Creates and validates a result. */
  public CloseResult {
    events = List.copyOf(Require.present("events", events));
    if (checkAgainAfter != null) {
      Require.within(
          Duration.ofSeconds(1), Duration.ofDays(30), "checkAgainAfter", checkAgainAfter);
    }
  }

  /** Returns the result for a payment that can no longer bring money. */
  public static CloseResult cancelled() {
    return new CloseResult(List.of(), null);
  }

  /**
   * Returns the result for a payment that has succeeded.
   *
   * @param events the payment's events as its webhooks report them, at least its receipt. Their
   *     payment id may differ from the request's, as that of a hosted checkout page does
   */
  public static CloseResult paid(List<PaymentEvent> events) {
    Require.positive("events", Require.present("events", events).size());
    return new CloseResult(events, null);
  }

  /**
   * Returns the result for a payment that is authorized or processing. If the order still waits for
   * the money, its deadline moves to the next check.
   *
   * @param checkAgainAfter 1 second to 30 days
   */
  public static CloseResult inProgress(Duration checkAgainAfter) {
    return new CloseResult(List.of(), Require.present("checkAgainAfter", checkAgainAfter));
  }
}
