package io.orderingengine.testing;

import io.orderingengine.exception.InvalidArgumentException;
import java.util.HashMap;
import java.util.Map;

/** The faults scheduled for future reads or for future commits, by call number. Thread-safe. */
final class FaultSchedule {
  private final Map<Long, ScheduledFault> scheduled = new HashMap<>();
  private long callCount;

  /** Schedules a fault for the nth call from now, replacing any fault scheduled for that call. */
  synchronized void schedule(int n, ScheduledFault fault) {
    if (n < 1) {
      throw new InvalidArgumentException("n", n, "must be at least 1, but was " + n);
    }
    scheduled.put(callCount + n, fault);
  }

  /** Counts a call and returns the fault scheduled for it, or {@link ScheduledFault#NONE}. */
  synchronized ScheduledFault next() {
    callCount++;
    ScheduledFault fault = scheduled.remove(callCount);
    return fault == null ? ScheduledFault.NONE : fault;
  }

  synchronized void clear() {
    scheduled.clear();
  }
}
