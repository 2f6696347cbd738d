package io.orderingengine.testing;

/** An injected fault: the actions to run before and after a store call. Immutable. */
record ScheduledFault(Runnable before, Runnable after) {
  static final ScheduledFault NONE =
      new ScheduledFault(ScheduledFault::nothing, ScheduledFault::nothing);

  static ScheduledFault before(Runnable action) {
    return new ScheduledFault(action, ScheduledFault::nothing);
  }

  static ScheduledFault after(Runnable action) {
    return new ScheduledFault(ScheduledFault::nothing, action);
  }

  private static void nothing() {}
}
