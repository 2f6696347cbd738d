package io.orderingengine.contract.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The model's pending refunds of an order with one payment, and what its provider has refunded. */
final class PendingRefunds {
  /** Oldest first. */
  final List<Pending> all = new ArrayList<>();

  /** The refunds that the provider has made, whether or not the engine has recorded them. */
  final List<Made> made = new ArrayList<>();

  /** The refund whose attempt has an unknown outcome, or null. It may no longer be pending. */
  Pending unknown;

  /** When the first attempt with that unknown outcome began. */
  Instant unknownSince;

  /** The refund whose failed attempt has or had the order's lease, or null. */
  Pending leased;

  Instant leasedUntil = Instant.MIN;
  int keys;

  static final class Pending {
    final long amount;

    /** The idempotency key, numbered by its first use within the order; zero before that. */
    int key;

    int attempts;
    Instant retryAt = Instant.MIN;
    boolean hasError;

    Pending(long amount) {
      this.amount = amount;
    }
  }

  record Made(String id, int key, Pending refund) {}

  boolean isLeased(Instant now) {
    return now.isBefore(leasedUntil);
  }

  /**
   * Makes the sum equal to what is owed, and returns the refund that this adds, or null. The newest
   * refund is withdrawn first, and one that may have been sent last.
   */
  Pending owe(long owed, Instant now) {
    List<Pending> kept = new ArrayList<>(all);
    kept.sort(Comparator.comparing(each -> each != unknown && !(each == leased && isLeased(now))));
    while (sum() > owed) {
      all.remove(kept.remove(kept.size() - 1));
    }
    if (sum() == owed) {
      return null;
    }
    var rest = new Pending(owed - sum());
    all.add(rest);
    return rest;
  }

  /** Replaces a refund by one without a key, which continues its attempts. */
  Pending renew(Pending refund) {
    var renewed = new Pending(refund.amount);
    renewed.attempts = refund.attempts;
    all.remove(refund);
    all.add(renewed);
    return renewed;
  }

  private long sum() {
    return all.stream().mapToLong(refund -> refund.amount).sum();
  }

  /** Removes a refund that was paid, which resolves its attempt and ends its lease. */
  void paid(Pending refund) {
    all.remove(refund);
    unknown = unknown == refund ? null : unknown;
    leasedUntil = leased == refund ? Instant.MIN : leasedUntil;
  }

  /** Returns the refund that the provider makes for a request, or has made under its key. */
  Made make(Pending refund) {
    for (Made earlier : made) {
      if (earlier.key() == refund.key) {
        return earlier;
      }
    }
    made.add(new Made("re" + (made.size() + 1), refund.key, refund));
    return made.get(made.size() - 1);
  }
}
