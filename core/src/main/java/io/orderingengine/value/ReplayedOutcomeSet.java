package io.orderingengine.value;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A weak identity set of the outcomes that are replays of an earlier call. The flag cannot be a
 * component of {@link Outcome.Accepted}, because applications deconstruct that record and compare a
 * retry's outcome with the original. The outcome of a first call is never added. Thread-safe.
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
