package io.orderingengine.benchmarks.checkout;

/** A rule forbids what was asked for; nothing was written. */
final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  RefusedException(String reason) {
    super(reason, null, false, false);
  }

  static void unless(boolean allowed, String reason) {
    if (!allowed) {
      throw new RefusedException(reason);
    }
  }
}
