package io.orderingengine.testing;

/** An injected fault: the actions to run before and after a store call. Immutable. */
record Fault(Runnable before, Runnable after) {
  static final Fault NONE = new Fault(Fault::nothing, Fault::nothing);

  static Fault before(Runnable act) {
    return new Fault(act, Fault::nothing);
  }

  static Fault after(Runnable act) {
    return new Fault(Fault::nothing, act);
  }

  private static void nothing() {}
}
