package io.orderingengine.internal.engine.command;

import io.orderingengine.event.EventType;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StoredSubtype;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The inputs and outputs of one decision of a command. Provides the command's rows, the current
 * time and new ids, and collects the changes to write. Not thread-safe.
 */
public final class DecisionContext implements Rows {
  /** How far a command follows a row that it shares with other orders, such as a balance. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

  /**
   * How far a change follows its own order; enough for a wrong time zone. A time further ahead is
   * plainly wrong, and following it would move today's money into the reports of a distant day.
   */
  private static final Duration MAX_ORDER_SKEW = Duration.ofDays(1);

  private final Rows rows;
  private final LaterReads later;
  private final Instant clockTime;
  private Instant now;

  /** The time without regard to any order, at which each order of a batch starts. */
  private Instant sharedTime;

  private final IdGenerator ids;
  private final boolean countsSales;
  private final Changes.Builder changes = Changes.builder();

  /**
   * Creates a context.
   *
   * @param rows the rows that the command has named; they are not locked, so they may become stale
   * @param now the current time, taken after the rows were read
   */
  public DecisionContext(
      Rows rows, LaterReads later, Instant now, IdGenerator ids, boolean countsSales) {
    this.later = later;
    this.rows = rows;
    this.clockTime = now;
    this.now = now;
    this.sharedTime = now;
    this.ids = ids;
    this.countsSales = countsSales;
  }

  /** Returns the time with which to date changes. It can be {@linkplain #follow ahead}. */
  public Instant now() {
    return now;
  }

  /** Returns the time of this process's clock, with which to set and check deadlines. */
  public Instant clockTime() {
    return clockTime;
  }

  /**
   * Moves {@link #now} past a change that another process has dated ahead of this clock, so that
   * histories list this command after that change. Call it before anything uses the time.
   */
  public void follow(Instant changedAt) {
    if (changedAt.isAfter(now) && changedAt.isBefore(clockTime.plus(MAX_CLOCK_SKEW))) {
      dateAfter(changedAt);
      sharedTime = now;
    }
  }

  /** Like {@link #follow}, but for any time that is not before {@link #now}. */
  public void dateAfter(Instant time) {
    now = time.plus(1, ChronoUnit.MICROS);
  }

  /** {@linkplain #follow Follows} the last change of each balance among the keys. */
  public void followBalances(RowKeys keys) {
    for (long id : keys.ids(Table.BALANCES).toArray()) {
      BalanceRow row = rows.find(Table.BALANCES, id);
      if (row != null) {
        follow(row.modifiedAt());
      }
    }
  }

  /** Sets {@link #now} for the change of one order, to a time after its earlier changes. */
  public void followOrder(List<Instant> changes) {
    now = sharedTime;
    for (Instant changedAt : changes) {
      if (!changedAt.isBefore(now) && changedAt.isBefore(clockTime.plus(MAX_ORDER_SKEW))) {
        dateAfter(changedAt);
      }
    }
  }

  /** Returns whether this engine has {@linkplain IdGenerator#hasIssued issued} the id. */
  public boolean hasIssued(long id) {
    return ids.hasIssued(id);
  }

  /** Returns the way to read what the command's keys could not name. */
  public LaterReads later() {
    return later;
  }

  public long nextId() {
    return ids.next();
  }

  /** Returns the idempotency key to use when the row with this id is sent to an external system. */
  public String keyOf(long id) {
    return ids.key(id);
  }

  @Override
  public <R extends Row> @Nullable R find(Table<R> table, long id) {
    return rows.find(table, id);
  }

  @Override
  public <R> @Nullable R find(UniqueKey<R> key) {
    return rows.find(key);
  }

  /** Returns the command's rows as a query without locks sees them, which may be older. */
  public Rows snapshot() {
    return rows instanceof RowsWithSnapshot joined ? joined.snapshot() : rows;
  }

  /** Returns a row that must exist, including any updates made through this context. */
  public <R extends Row> R get(Table<R> table, long id) {
    R updated = changes.updated(table, id);
    R row = updated == null ? rows.find(table, id) : updated;
    if (row == null) {
      throw new IllegalStateException(table + " " + id + " is missing, but other rows refer to it");
    }
    return row;
  }

  /** Returns the row with this key, including any updates made through this context, or null. */
  public <R extends Row> @Nullable R findUpdated(UniqueKey<R> key) {
    R row = rows.find(key);
    R updated = row == null ? null : changes.updated(key.table(), row.id());
    return updated == null ? row : updated;
  }

  public <R> void insert(Table<R> table, R row) {
    changes.insert(table, row);
  }

  public <R> void delete(Table<R> table, R row) {
    changes.delete(table, row);
  }

  public <R extends Row> void update(Table<R> table, R before, R after) {
    changes.update(table, before, after);
  }

  /**
   * Adds an optimistic check: the commit fails if a state column of the row has changed since the
   * row was read.
   */
  public <R extends Row> void guard(Table<R> table, R row) {
    changes.update(table, row, row);
  }

  /**
   * Writes an event about an entity other than an order, such as a user or a product.
   *
   * @param userId the affected user, or 0
   */
  public void emit(EventType type, long subjectId, long userId, long amount) {
    insert(Table.EVENTS, EventRow.about(nextId(), type, subjectId, userId, amount, 0, now));
  }

  /** Writes an event with a subtype for a coupon or a product option. */
  public void emit(EventType type, StoredSubtype subtype, long subjectId) {
    insert(
        Table.EVENTS, EventRow.about(nextId(), type, subjectId, 0, 0, 0, now).withSubtype(subtype));
  }

  /** Writes an event for an order. {@code order} is the row after the change. */
  public void emit(EventType type, @Nullable StoredSubtype subtype, OrderRow order, long amount) {
    insert(
        Table.EVENTS,
        EventRow.about(nextId(), type, order.id(), order.userId(), amount, order.version(), now)
            .withSubtype(subtype));
  }

  /**
   * Records sold units for the best-seller ranking by inserting a sales row. At commit time, all
   * new sales rows are merged and given ids.
   *
   * @param units the number of units sold; negative for returns
   */
  public void countSold(long productId, long units, Instant orderedAt) {
    if (countsSales && units != 0) {
      insert(Table.SALES, new SalesRow(0, productId + ":" + units, orderedAt));
    }
  }

  /**
   * Returns the context of a second decision in the same commit. It starts with these changes, and
   * sees them.
   */
  public DecisionContext after(Changes first) {
    var overlay = new UncommittedRowOverlay(rows);
    overlay.apply(first);
    var next = new DecisionContext(overlay, later, clockTime, ids, countsSales);
    next.now = now.isBefore(clockTime.plus(MAX_CLOCK_SKEW)) ? now : sharedTime;
    next.sharedTime = next.now;
    next.changes.add(first);
    return next;
  }

  /** Returns the context of another command in the same commit, which sees the given rows. */
  public DecisionContext forAnotherCommand(Rows seen) {
    return new DecisionContext(seen, new LaterReads(), clockTime, ids, countsSales);
  }

  /** Returns the changes collected so far. */
  public Changes changes() {
    return changes.build();
  }
}
