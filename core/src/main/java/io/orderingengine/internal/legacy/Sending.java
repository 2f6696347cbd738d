package io.orderingengine.internal.legacy;

import io.orderingengine.internal.command.ledger.ProviderRefund;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A provider call that the application makes itself.
 *
 * @param claimedUntil the end of the claim that applies again if the call fails, or null
 */
record Sending(Instant until, @Nullable Instant claimedUntil) {
  /** Marks a pending refund as a running attempt, which blocks operators. */
  static Optional<Sending> begin(ProviderRefund refund, Instant now, Duration time) {
    if (!refund.isPending()) {
      return Optional.empty();
    }
    Instant claim = refund.isLeased(now) ? refund.attempts().leasedUntil() : null;
    Instant end = now.plus(time).truncatedTo(ChronoUnit.MICROS);
    Instant until = claim != null && claim.isAfter(end) ? claim : end;
    refund.attempts().lease(until);
    return Optional.of(new Sending(until, claim));
  }

  /** Ends a failed call, unless another has begun since, and returns whether it did. */
  boolean end(ProviderRefund refund) {
    boolean isCurrent = until.equals(refund.attempts().leasedUntil());
    if (isCurrent) {
      refund.attempts().claim(claimedUntil);
    }
    return isCurrent;
  }
}
