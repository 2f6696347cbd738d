package io.orderingengine.support;

import java.util.stream.Stream;

/**
 * Marks a failure as that of a database that refuses all writes, because its disk is full or
 * read-only. The failure keeps its type, so that a command fails at once instead of retrying until
 * its deadline, but maintenance does not blame the item that it was working on.
 */
public final class RefusedWrites extends Exception {
  private static final long serialVersionUID = 1;

  private RefusedWrites() {
    super(
        "the database refuses all writes",
        null,
        /* enableSuppression= */ false,
        /* writableStackTrace= */ false);
  }

  /** Marks a new exception, and returns it. */
  public static <T extends Throwable> T mark(T failure) {
    failure.addSuppressed(new RefusedWrites());
    return failure;
  }

  public static boolean isMarked(Throwable failure) {
    return Stream.of(failure.getSuppressed()).anyMatch(RefusedWrites.class::isInstance);
  }
}
