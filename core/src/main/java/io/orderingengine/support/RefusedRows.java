package io.orderingengine.support;

import java.util.stream.Stream;

/**
 * Marks a failure as caused by a commit's own rows: they violate a constraint of the application,
 * or are too large for one request. Nothing was written, and a commit of other rows can succeed.
 */
public final class RefusedRows extends Exception {
  private static final long serialVersionUID = 1;

  private RefusedRows() {
    super(
        "the database refuses these rows",
        null,
        /* enableSuppression= */ false,
        /* writableStackTrace= */ false);
  }

  /** Marks a new exception, and returns it. */
  public static <T extends Throwable> T mark(T failure) {
    failure.addSuppressed(new RefusedRows());
    return failure;
  }

  public static boolean isMarked(Throwable failure) {
    return Stream.of(failure.getSuppressed()).anyMatch(RefusedRows.class::isInstance);
  }
}
