package io.orderingengine.testing;

import io.orderingengine.exception.InvalidArgumentException;
import java.util.HashMap;
import java.util.Map;

/** The faults scheduled for future reads or for future commits, by call number. Thread-safe. */
final class CallSequence {
  private final Map<Long, Fault> planned = new HashMap<>();
  private long made;

  /** Schedules a fault for the nth call from now, replacing any fault scheduled for that call. */
  synchronized void plan(int n, Fault fault) {
    if (n < 1) {
      throw new InvalidArgumentException("n", n, "must be at least 1, but was " + n);
    }
    planned.put(made + n, fault);
  }

  /** Counts a call and returns the fault scheduled for it, or {@link Fault#NONE}. */
  synchronized Fault next() {
    made++;
    Fault fault = planned.remove(made);
    return fault == null ? Fault.NONE : fault;
  }

  synchronized void clear() {
    planned.clear();
  }
}
