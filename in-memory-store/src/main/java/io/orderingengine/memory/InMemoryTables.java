package io.orderingengine.memory;

import io.orderingengine.exception.StoreException;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.FoundRows;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of an in-memory store. Rows are immutable, so an update replaces the row. Commits hold
 * the write lock, and readers either hold the read lock or validate an optimistic read. A reader
 * therefore never sees a partial commit.
 */
final class InMemoryTables implements ReadIsolation {
  /** The key of the shop-wide timeline, an index of all products and coupons by creation time. */
  static final long SHOP_TIMELINE = 0;

  /**
   * The number of times to spin before blocking. The write lock is held for a few microseconds, and
   * waking a blocked thread takes ten times as long.
   */
  private static final int MAX_SPINS = Runtime.getRuntime().availableProcessors() > 1 ? 1_000 : 0;

  private static final int OPTIMISTIC_READS = 4;

  /** The orders that await payment, sorted by expiry time. */
  final TreeSet<Expiry> expiring = new TreeSet<>();

  final UndeliveredEvents events = new UndeliveredEvents();

  /** The rows that track failed event deliveries, by id. */
  final Map<Long, EventDelayRow> delays = new TreeMap<>();

  /** The sales records from which the best sellers are computed, sorted by time. */
  final TreeSet<SalesRow> sales =
      new TreeSet<>(Comparator.comparing(SalesRow::createdAt).thenComparingLong(SalesRow::id));

  private final AtomicLong nextId = new AtomicLong(1);
  private final RowsById rows = new RowsById();
  private final PagedIdMap<TimelineIndex> timelines = new PagedIdMap<>();

  private final RowsByKey keys = new RowsByKey();
  private final StampedLock lock = new StampedLock();
  private volatile @Nullable Throwable failure;

  /** The expiry time of an order. */
  record Expiry(Instant at, long orderId) implements Comparable<Expiry> {
    @Override
    public int compareTo(Expiry other) {
      int byTime = at.compareTo(other.at);
      return byTime != 0 ? byTime : Long.compare(orderId, other.orderId);
    }
  }

  long reserveIds(int count) {
    return nextId.getAndAdd(count);
  }

  /** Makes sure that all ids reserved later are greater than {@code last}. */
  void reserveIdsUpTo(long last) {
    nextId.accumulateAndGet(last + 1, Math::max);
  }

  RowsById rows() {
    return rows;
  }

  <R> @Nullable R find(Table<R> table, long id) {
    return rows.get(table, id);
  }

  <R> @Nullable R find(UniqueKey<R> key) {
    R row = keys.get(key);
    return row instanceof Row stored ? find(key.table(), stored.id()) : row;
  }

  boolean containsKey(UniqueKey<?> key) {
    return keys.get(key) != null;
  }

  void addKey(UniqueKey<?> key, Object row) {
    keys.add(key, row);
  }

  /**
   * Returns the rows that store idempotency keys. These rows have no ids, so they exist only in the
   * unique-key index.
   */
  Stream<CommandKeyRow> keyRows() {
    return keys.stream().filter(CommandKeyRow.class::isInstance).map(CommandKeyRow.class::cast);
  }

  void remove(CommandKeyRow row) {
    UniqueKey<CommandKeyRow> key = Objects.requireNonNull(Table.COMMAND_KEYS.keyOf(row));
    if (row.equals(find(key))) {
      keys.remove(key);
    }
  }

  /** Removes a row and its unique key, if the row exists. */
  <R extends Row> void remove(Table<R> table, R row) {
    releaseKey(table, row.id());
    rows.remove(table, row.id());
  }

  /** Removes a row's unique key from the index, so that another row can use the key. */
  <R extends Row> void releaseKey(Table<R> table, long id) {
    R row = find(table, id);
    UniqueKey<R> key = row == null ? null : table.keyOf(row);
    if (key != null) {
      keys.remove(key);
    }
  }

  /**
   * Returns the time-ordered index of the rows that belong to a user, coupon, product, option or
   * order, or to the shop itself.
   */
  TimelineIndex timeline(long owner) {
    return Objects.requireNonNullElse(timelines.get(owner), TimelineIndex.EMPTY);
  }

  void addToTimeline(long owner, Table<?> table, Row row) {
    TimelineIndex timeline = timelines.get(owner);
    if (timeline == null) {
      timeline = new TimelineIndex();
      timelines.put(owner, timeline);
    }
    timeline.add(table, row, rows);
  }

  /**
   * Reads the requested rows optimistically, and falls back to the read lock if commits keep
   * interfering.
   */
  Rows read(RowKeys requested) {
    for (int attempt = 0; attempt < OPTIMISTIC_READS; attempt++) {
      long stamp = spinFor(StampedLock::tryOptimisticRead);
      if (stamp == 0) {
        break;
      }
      Rows found = findAll(requested);
      if (lock.validate(stamp)) {
        requireConsistent();
        return found;
      }
    }
    return read(() -> findAll(requested));
  }

  private Rows findAll(RowKeys requested) {
    var found = new FoundRows(requested);
    requested.tables().forEach(table -> add(table, requested.ids(table), found));
    requested.uniqueKeys().forEach(key -> add(key, found));
    return found;
  }

  private <R extends Row> void add(Table<R> table, RowIds ids, FoundRows found) {
    for (int i = 0; i < ids.size(); i++) {
      R row = find(table, ids.get(i));
      if (row != null) {
        found.add(table, row);
      }
      if (row instanceof IssuedCouponRow issued) {
        CouponRow coupon = find(Table.COUPONS, issued.couponId());
        found.bring(Objects.requireNonNull(coupon));
      }
    }
  }

  private <R> void add(UniqueKey<R> key, FoundRows found) {
    R row = find(key);
    if (row != null) {
      found.add(key, row);
    }
  }

  /** Runs a query under the read lock, so that the query sees one snapshot. */
  @Override
  public <R extends @Nullable Object> R read(Supplier<R> query) {
    long stamp = lock.readLock();
    try {
      requireConsistent();
      return query.get();
    } finally {
      lock.unlockRead(stamp);
    }
  }

  /**
   * Applies a commit, checking all guards before writing anything. If writing fails, for example
   * because memory runs out, the commit may be half written, and all later calls fail.
   */
  void commit(InMemoryCommit commit) {
    long stamp = writeLock();
    try {
      requireConsistent();
      commit.check();
      write(commit);
    } finally {
      lock.unlockWrite(stamp);
    }
  }

  private void write(InMemoryCommit commit) {
    try {
      commit.write();
    } catch (RuntimeException | Error halfWritten) {
      failure = halfWritten;
      throw halfWritten;
    }
  }

  private long writeLock() {
    long stamp = spinFor(StampedLock::tryWriteLock);
    return stamp == 0 ? lock.writeLock() : stamp;
  }

  /** Returns the stamp of the first successful attempt, or 0 if the lock stays held. */
  private long spinFor(ToLongFunction<StampedLock> attempt) {
    long stamp = attempt.applyAsLong(lock);
    for (int i = 0; stamp == 0 && i < MAX_SPINS; i++) {
      Thread.onSpinWait();
      stamp = attempt.applyAsLong(lock);
    }
    return stamp;
  }

  private void requireConsistent() {
    if (failure != null) {
      throw new StoreException(
          "a commit failed halfway, so the rows in memory may be inconsistent:"
              + " start with a new store",
          failure);
    }
  }
}
