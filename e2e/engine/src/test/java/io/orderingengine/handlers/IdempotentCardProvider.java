package io.orderingengine.handlers;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A fake card provider. It stores each result for one day, and returns the stored result if the
 * idempotency key is reused. Not thread-safe.
 */
final class IdempotentCardProvider {
  static final Duration KEY_LIFETIME = Duration.ofDays(1);

  private final PaymentRecords books;
  private final Clock clock;
  private final boolean honoursKeys;
  private final Map<String, Result> results = new HashMap<>();

  /**
   * The stored result for an idempotency key. {@code refund} is null if the request was refused.
   */
  private record Result(PaymentEvent refund, Instant expiresAt) {}

  IdempotentCardProvider(PaymentRecords books, Clock clock, boolean honoursKeys) {
    this.books = books;
    this.clock = clock;
    this.honoursKeys = honoursKeys;
  }

  boolean replays(String key) {
    Result result = results.get(key);
    return honoursKeys && result != null && clock.instant().isBefore(result.expiresAt());
  }

  /**
   * Executes or replays a request, and returns the refund's id, or empty if the request is refused.
   */
  Optional<String> refund(RefundRequest request, boolean hasFunds) {
    if (!replays(request.key())) {
      long amount = request.amount().amount();
      boolean isAccepted = hasFunds && amount <= books.held(request.paymentId());
      PaymentEvent refund =
          isAccepted ? books.refund(request.paymentId(), amount, request.key()) : null;
      results.put(request.key(), new Result(refund, clock.instant().plus(KEY_LIFETIME)));
    }
    return Optional.ofNullable(results.get(request.key()).refund()).map(PaymentEvent::id);
  }
}
