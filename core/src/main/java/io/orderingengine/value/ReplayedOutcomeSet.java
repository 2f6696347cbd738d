package io.orderingengine.value;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A weak identity set of the outcomes that were returned for a repeated idempotency key.
 * Thread-safe.
 *
 * <p>A "replayed" flag in {@link Outcome.Accepted} would break applications, because they
 * deconstruct that record and compare a retry's outcome with the original.
 */
final class ReplayedOutcomeSet {
  private static final Set<Member> MEMBERS = ConcurrentHashMap.newKeySet();
  private static final ReferenceQueue<Outcome<?>> COLLECTED = new ReferenceQueue<>();

  private ReplayedOutcomeSet() {}

  static void add(Outcome<?> outcome) {
    for (Object stale; (stale = COLLECTED.poll()) != null; ) {
      MEMBERS.remove(stale);
    }
    MEMBERS.add(new Member(outcome, COLLECTED));
  }

  static boolean contains(Outcome<?> outcome) {
    return MEMBERS.contains(new Member(outcome, null));
  }

  private static final class Member extends WeakReference<Outcome<?>> {
    private final int hash;

    Member(Outcome<?> outcome, @Nullable ReferenceQueue<Outcome<?>> queue) {
      super(outcome, queue);
      hash = System.identityHashCode(outcome);
    }

    @Override
    public boolean equals(Object other) {
      Outcome<?> outcome = get();
      return this == other
          || (outcome != null && other instanceof Member member && member.refersTo(outcome));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
