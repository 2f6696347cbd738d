package io.orderingengine.contract.model.rules;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The model's refund state for an order that has one payment. Holds the pending refunds and the
 * refunds that the provider has made.
 */
final class ModelRefundQueue {
  /** The pending refunds, oldest first. */
  final List<Pending> all = new ArrayList<>();

  /** The refunds that the provider has made, whether or not the engine has recorded them. */
  final List<ProviderRefund> providerRefunds = new ArrayList<>();

  /**
   * The refund whose last send attempt has an unknown outcome, or null. This refund is not
   * necessarily still pending.
   */
  Pending unknown;

  /**
   * The time at which an attempt to send the {@link #unknown} refund first had an unknown outcome.
   */
  Instant unknownSince;

  /**
   * The refund that last held the order's lease, or null. A refund keeps the lease after a send
   * attempt with an unknown outcome.
   */
  Pending leased;

  Instant leasedUntil = Instant.MIN;
  int keys;
  private Instant newest = Instant.MIN;

  static final class Pending {
    final long amount;

    /**
     * The sequence number of the refund's idempotency key, or zero before the first attempt. An
     * order's keys are numbered as they are first used.
     */
    int key;

    int attempts;
    Instant retryAt = Instant.MIN;
    boolean hasError;

    /** When the refund became due. A replacement for an attempted refund keeps this time. */
    final Instant since;

    Pending(long amount, Instant since) {
      this.since = since;
      this.amount = amount;
    }
  }

  record ProviderRefund(String id, int key, Pending refund) {}

  boolean isLeased(Instant now) {
    return now.isBefore(leasedUntil);
  }

  /**
   * Adds or removes pending refunds so that they add up to {@code owed}. Removes the newest refunds
   * first, except that a refund that may already have been sent is removed last. Returns the added
   * refund, or null.
   *
   * @param failed the refund that has just failed, or null
   */
  Pending adjustTo(long owed, Instant now, Pending failed) {
    Pending replaced = failed;
    List<Pending> kept = new ArrayList<>(all);
    kept.sort(Comparator.comparing(each -> each != unknown && !(each == leased && isLeased(now))));
    while (sum() > owed) {
      replaced = kept.remove(kept.size() - 1);
      all.remove(replaced);
    }
    if (sum() == owed) {
      return null;
    }
    boolean wasAttempted = replaced != null && (replaced == failed || replaced.attempts > 0);
    return add(new Pending(owed - sum(), wasAttempted ? replaced.since : inSequence(now)));
  }

  /** Adds a pending refund for each amount, as long as all together stay within {@code owed}. */
  void addUpTo(long owed, List<Long> amounts, Instant now) {
    for (long amount : amounts) {
      if (sum() < owed) {
        add(new Pending(Math.min(amount, owed - sum()), inSequence(now)));
      }
    }
  }

  /** Gives each new refund its own time, even if the clock stands. */
  private Instant inSequence(Instant now) {
    newest = now.isAfter(newest) ? now : newest.plusNanos(1);
    return newest;
  }

  private Pending add(Pending refund) {
    all.add(refund);
    all.sort(Comparator.comparing(each -> each.since));
    return refund;
  }

  /** Replaces a refund with a copy that has no idempotency key yet but keeps the attempt count. */
  Pending renew(Pending refund) {
    var renewed = new Pending(refund.amount, refund.since);
    renewed.attempts = refund.attempts;
    all.remove(refund);
    return add(renewed);
  }

  private long sum() {
    return all.stream().mapToLong(refund -> refund.amount).sum();
  }

  /** Removes a paid refund, and clears its unknown outcome and its lease. */
  void paid(Pending refund) {
    all.remove(refund);
    unknown = unknown == refund ? null : unknown;
    leasedUntil = leased == refund ? Instant.MIN : leasedUntil;
  }

  /**
   * Simulates the provider: makes a refund, or returns the earlier refund with the same idempotency
   * key.
   */
  ProviderRefund make(Pending refund) {
    for (ProviderRefund earlier : providerRefunds) {
      if (earlier.key() == refund.key) {
        return earlier;
      }
    }
    providerRefunds.add(
        new ProviderRefund("re" + (providerRefunds.size() + 1), refund.key, refund));
    return providerRefunds.get(providerRefunds.size() - 1);
  }
}
