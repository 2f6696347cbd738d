package io.orderingengine.jdbi.imports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over rows that are sorted by owner and parent, such as by user and order. By reading
 * several cursors in step, a caller sees related rows together while each cursor holds only one
 * row.
 */
final class RowCursor implements AutoCloseable {
  /** The owner that a cursor reports after its last row. */
  static final long END = Long.MAX_VALUE;

  private final @Nullable Iterator<Owned> rows;
  private final Runnable closing;
  private final Runnable counter;
  private @Nullable Owned next;

  /**
   * A row with the ids of the rows that it belongs to.
   *
   * @param owner the id of a user or product, or 0
   * @param parent the id of an order, or 0
   */
  record Owned(long owner, long parent, OldRow row) {
    boolean isSame(Owned other) {
      return owner == other.owner && parent == other.parent && row.id() == other.row.id();
    }
  }

  /**
   * @param rows null if there are none
   * @param counter runs for each row
   */
  RowCursor(@Nullable Iterator<Owned> rows, Runnable closing, Runnable counter) {
    this.rows = rows;
    this.closing = closing;
    this.counter = counter;
    advance();
  }

  /** Skips rows that repeat the one before, as a SELECT with a join may do. */
  private void advance() {
    Owned last = next;
    next = rows != null && rows.hasNext() ? rows.next() : null;
    while (next != null && last != null && next.row().id() != 0 && next.isSame(last)) {
      next.row().report(Problem.ID_TWICE);
      next = rows != null && rows.hasNext() ? rows.next() : null;
    }
  }

  /** Returns the lowest next owner among these cursors, or {@link #END}. */
  static long first(RowCursor... all) {
    return Arrays.stream(all).mapToLong(RowCursor::owner).min().orElse(END);
  }

  /** The owner of the next row, or {@link #END}. */
  long owner() {
    return next == null ? END : next.owner();
  }

  /** Whether the next row belongs to this owner. */
  boolean has(long owner) {
    return next != null && next.owner() == owner;
  }

  OldRow take() {
    if (next == null) {
      throw new NoSuchElementException();
    }
    OldRow row = next.row();
    counter.run();
    advance();
    return row;
  }

  /** Takes all rows of an owner. */
  List<OldRow> of(long owner) {
    List<OldRow> found = new ArrayList<>();
    while (has(owner)) {
      found.add(take());
    }
    return found;
  }

  /** Takes all rows of a parent. Rows that sort before them are reported as orphans. */
  List<OldRow> of(long owner, long parent, Problem orphaned) {
    List<OldRow> found = new ArrayList<>();
    while (next != null
        && (next.owner() < owner || (next.owner() == owner && next.parent() <= parent))) {
      boolean belongs = next.owner() == owner && next.parent() == parent;
      OldRow row = take();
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
