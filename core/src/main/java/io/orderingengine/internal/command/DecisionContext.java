package io.orderingengine.internal.command;

import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What one decision reads and writes: the rows of the command's keys, the time, new ids, and the
 * changes so far. Used for one decision, on one thread.
 */
public final class DecisionContext implements Rows {
  private final Rows rows;
  private final Instant now;
  private final Ids ids;
  private final boolean countsSales;
  private final Changes.Builder changes = Changes.builder();

  /**
   * Creates a context.
   *
   * @param rows the rows of {@link Command#keys()}, which others may change in the meantime
   * @param now the time, taken after the rows were read
   */
  public DecisionContext(Rows rows, Instant now, Ids ids, boolean countsSales) {
    this.rows = rows;
    this.now = now;
    this.ids = ids;
    this.countsSales = countsSales;
  }

  public Instant now() {
    return now;
  }

  public long nextId() {
    return ids.next();
  }

  /** Returns the idempotency key under which a row is sent to another system. */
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

  /** Returns a row that other rows refer to, with the updates of this decision. */
  public <R extends Row> R get(Table<R> table, long id) {
    R updated = changes.updated(table, id);
    R row = updated == null ? rows.find(table, id) : updated;
    if (row == null) {
      throw new IllegalStateException(table + " " + id + " is missing, but other rows refer to it");
    }
    return row;
  }

  public <R> void insert(Table<R> table, R row) {
    changes.insert(table, row);
  }

  public <R extends Row> void update(Table<R> table, R before, R after) {
    changes.update(table, before, after);
  }

  /** Makes the commit fail if a state column of the row has changed since it was read. */
  public <R extends Row> void guard(Table<R> table, R row) {
    changes.update(table, row, row);
  }

  /**
   * Writes an event about anything but an order.
   *
   * @param userId the user concerned, or 0
   */
  public void emit(EventType type, long subjectId, long userId, long amount) {
    insert(Table.EVENTS, EventRow.about(nextId(), type, subjectId, userId, amount, 0, now));
  }

  /** Writes an event about a coupon or an option, whose type alone does not tell the change. */
  public void emit(EventType type, EventSubtype subtype, long subjectId) {
    insert(
        Table.EVENTS, EventRow.about(nextId(), type, subjectId, 0, 0, 0, now).withSubtype(subtype));
  }

  /** Writes an event about an order in its new version. */
  public void emit(EventType type, @Nullable EventSubtype subtype, OrderRow order, long amount) {
    insert(
        Table.EVENTS,
        EventRow.about(nextId(), type, order.id(), order.userId(), amount, order.version(), now)
            .withSubtype(subtype));
  }

  /**
   * Counts units for the best sellers. The commit merges these rows and gives them ids.
   *
   * @param units negative for units that are returned
   */
  public void countSold(long productId, long units, Instant orderedAt) {
    if (countsSales && units != 0) {
      insert(Table.SALES, new SalesRow(0, productId + ":" + units, orderedAt));
    }
  }

  /** Accepts the command with the changes so far. */
  public <T> Decision<T> accept(T value, long resultId) {
    return new Decision.Accept<>(value, resultId, changes.build());
  }

  /** Accepts the command with the changes so far, and reads its result after the commit. */
  public <T> Decision<T> acceptAndRead(RepeatableCommand<T> command, long resultId) {
    return new Decision.Read<>(command, resultId, changes.build());
  }

  /** Rejects the command, and still writes the changes so far. */
  public <T> Decision<T> rejectAndWrite(Rejection reason) {
    return new Decision.Reject<>(reason, null, changes.build());
  }
}
