package io.orderingengine.jdbi.imports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over source rows that are sorted by owner id (such as the user) and then by parent id
 * (the order). Several cursors can merge-join their tables, and each cursor buffers only one row.
 */
final class SourceRowCursor implements AutoCloseable {
  /** The owner id that a cursor returns after its last row. */
  static final long END = Long.MAX_VALUE;

  private final @Nullable Iterator<KeyedSourceRow> rows;
  private final Runnable closing;
  private final Runnable counter;
  private @Nullable KeyedSourceRow next;

  /**
   * A source row with its sort keys.
   *
   * @param owner the id of the user, product or coupon that the row belongs to, or 0 if there is
   *     none
   * @param parent the id of the order that the row belongs to, or 0 if there is none
   */
  record KeyedSourceRow(long owner, long parent, SourceRow row) {
    boolean isSame(KeyedSourceRow other) {
      return owner == other.owner && parent == other.parent && row.id() == other.row.id();
    }
  }

  /**
   * Creates a cursor.
   *
   * @param rows the sorted rows, or null for an empty cursor
   * @param counter called for each consumed row
   */
  SourceRowCursor(@Nullable Iterator<KeyedSourceRow> rows, Runnable closing, Runnable counter) {
    this.rows = rows;
    this.closing = closing;
    this.counter = counter;
    advance();
  }

  /** Moves to the next row. Duplicate rows, which a join can produce, are reported and skipped. */
  private void advance() {
    KeyedSourceRow last = next;
    next = rows != null && rows.hasNext() ? rows.next() : null;
    while (next != null && last != null && next.row().id() != 0 && next.isSame(last)) {
      next.row().report(ImportProblem.ID_TWICE);
      next = rows != null && rows.hasNext() ? rows.next() : null;
    }
  }

  /**
   * Returns the lowest owner id among the cursors' next rows, or {@link #END} if no cursor has rows
   * left.
   */
  static long lowestOwner(SourceRowCursor... all) {
    return Arrays.stream(all).mapToLong(SourceRowCursor::owner).min().orElse(END);
  }

  /** Returns the owner id of the next row, or {@link #END} if no rows are left. */
  long owner() {
    return next == null ? END : next.owner();
  }

  /** Returns whether the next row belongs to the given owner. */
  boolean has(long owner) {
    return next != null && next.owner() == owner;
  }

  SourceRow take() {
    if (next == null) {
      throw new NoSuchElementException();
    }
    SourceRow row = next.row();
    counter.run();
    advance();
    return row;
  }

  /** Consumes and returns all rows of the given owner. */
  List<SourceRow> takeAll(long owner) {
    List<SourceRow> found = new ArrayList<>();
    while (has(owner)) {
      found.add(take());
    }
    return found;
  }

  /**
   * Consumes and returns all rows of the given owner and parent. Rows that sort earlier are skipped
   * and reported as orphans.
   */
  List<SourceRow> takeAll(long owner, long parent, ImportProblem orphaned) {
    List<SourceRow> found = new ArrayList<>();
    while (next != null
        && (next.owner() < owner || (next.owner() == owner && next.parent() <= parent))) {
      boolean belongs = next.owner() == owner && next.parent() == parent;
      SourceRow row = take();
      if (belongs) {
        found.add(row);
      } else {
        row.report(orphaned);
      }
    }
    return found;
  }

  @Override
  public void close() {
    closing.run();
  }
}
