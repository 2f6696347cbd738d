package io.orderingengine.internal.legacy;

import io.orderingengine.internal.order.ledger.ProviderRefund;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A refund request that the application sends itself, through the deprecated {@code whileSending}.
 *
 * @param claimedUntil the expiry of the refund's previous lease, or null. That lease is restored if
 *     the request fails.
 */
record LegacyRefundAttempt(Instant until, @Nullable Instant claimedUntil) {
  /**
   * Leases a pending refund, so that operators cannot change it during the request. Returns empty
   * if the refund is not pending.
   */
  static Optional<LegacyRefundAttempt> begin(ProviderRefund refund, Instant now, Duration time) {
    if (!refund.isPending()) {
      return Optional.empty();
    }
    Instant claim = refund.isLeased(now) ? refund.attempts().leasedUntil() : null;
    Instant end = now.plus(time).truncatedTo(ChronoUnit.MICROS);
    Instant until = claim != null && claim.isAfter(end) ? claim : end;
    refund.attempts().lease(until);
    return Optional.of(new LegacyRefundAttempt(until, claim));
  }

  /**
   * Releases the lease after a failed request. Does nothing and returns false if another request
   * has since taken the lease.
   */
  boolean end(ProviderRefund refund) {
    boolean isCurrent = until.equals(refund.attempts().leasedUntil());
    if (isCurrent) {
      refund.attempts().claim(claimedUntil);
    }
    return isCurrent;
  }
}
