package io.orderingengine.memory;

import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * An index of the rows that belong to one owner, such as a user, sorted by creation time and id.
 * The rows can be from several tables. The last row's time is cached, because almost every row is
 * appended. Guarded by the lock in {@link InMemoryTables}.
 */
final class TimelineIndex {
  static final TimelineIndex EMPTY = new TimelineIndex();

  private long[] ids = new long[4];

  /** The table ordinal of each row in {@link #ids}. */
  private byte[] tables = new byte[4];

  private int size;

  // Not an Instant: storing a reference in each old index would slow down garbage collection.
  private long lastSecond = Instant.MIN.getEpochSecond();
  private int lastNano;

  void add(Table<?> table, Row row, RowsById rows) {
    if (size == ids.length) {
      ids = Arrays.copyOf(ids, size + (size >> 1) + 1);
      tables = Arrays.copyOf(tables, ids.length);
    }
    int index = size;
    if (isBefore(row, Instant.ofEpochSecond(lastSecond, lastNano), size == 0 ? 0 : ids[size - 1])) {
      index = lowerBound(row.createdAt(), row.id(), rows);
      System.arraycopy(ids, index, ids, index + 1, size - index);
      System.arraycopy(tables, index, tables, index + 1, size - index);
    } else {
      Instant time = row.createdAt();
      lastSecond = time.getEpochSecond();
      lastNano = time.getNano();
    }
    ids[index] = row.id();
    tables[index] = (byte) table.ordinal();
    size++;
  }

  private static boolean isBefore(Row row, Instant time, long id) {
    int byTime = row.createdAt().compareTo(time);
    return byTime < 0 || (byTime == 0 && row.id() < id);
  }

  private Row row(int index, RowsById rows) {
    return Objects.requireNonNull(rows.get(Table.WITH_ID.get(tables[index]), ids[index]));
  }

  /**
   * Returns the index of the first row at or after the given time and id. Searches exponentially
   * from the end, because the result is usually near the end.
   */
  private int lowerBound(Instant time, long id, RowsById rows) {
    int low = size;
    int high = size;
    for (int step = 1; low > 0 && !isBefore(row(low - 1, rows), time, id); step *= 2) {
      high = low - 1;
      low = Math.max(0, high - step);
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore(row(middle, rows), time, id)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the timeline's rows from the given table, in id order. */
  <R extends Row> List<R> rows(Table<R> table, RowsById rows) {
    List<R> found = page(table, new Keyset(false, null, Integer.MAX_VALUE), rows);
    found.sort((one, other) -> Long.compare(one.id(), other.id()));
    return List.copyOf(found);
  }

  /** Returns a page of the timeline's rows from the given table. */
  <R extends Row> List<R> page(Table<R> table, Keyset keyset, RowsById rows) {
    List<R> page = new ArrayList<>();
    int step = keyset.newestFirst() ? -1 : 1;
    for (int i = start(keyset, rows);
        i >= 0 && i < size && page.size() < keyset.limit();
        i += step) {
      if (tables[i] == table.ordinal()) {
        page.add(table.rowType().cast(row(i, rows)));
      }
    }
    return page;
  }

  /**
   * Returns the index at which a page starts. Skips every row that has the same time and id as the
   * page cursor. There can be several such rows, from different tables.
   */
  private int start(Keyset keyset, RowsById rows) {
    Position after = keyset.after();
    if (after == null) {
      return keyset.newestFirst() ? size - 1 : 0;
    }
    int at = lowerBound(after.createdAt(), after.id(), rows);
    if (keyset.newestFirst()) {
      return at - 1;
    }
    while (at < size
        && ids[at] == after.id()
        && row(at, rows).createdAt().equals(after.createdAt())) {
      at++;
    }
    return at;
  }
}
