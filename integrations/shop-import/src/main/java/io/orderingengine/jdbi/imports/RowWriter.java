package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the copied rows to a store in batches. A separate thread writes one batch while the next
 * is read. Rows that an interrupted copy has already written are skipped, which works because each
 * unit's main row gets the same id and content in every run.
 */
final class RowWriter implements AutoCloseable {
  /**
   * The number of rows per commit. Larger batches are hardly faster, and would not fit into a
   * packet.
   */
  private static final int BATCH = 5_000;

  private static final Duration LONGEST_COMMIT = Duration.ofMinutes(5);

  private final @Nullable OrderingStore store;
  private final boolean goesOn;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private Future<?> writing = CompletableFuture.completedFuture(null);
  private List<Unit<?>> batch = new ArrayList<>();
  private int rows;

  /**
   * Rows that are written together.
   *
   * @param row the main row, whose presence shows that the unit has been written
   * @param others the inserts of the other rows
   */
  private record Unit<R extends Row>(Table<R> table, R row, Changes others) {
    LongStream ids(Table<? extends Row> of) {
      boolean isMoney = of == Table.BALANCES || of == Table.PAYMENTS;
      return of == table
          ? LongStream.of(row.id())
          : isMoney ? others.inserts(of).stream().mapToLong(Row::id) : LongStream.empty();
    }
  }

  /**
   * @param store null if nothing is to be written
   */
  RowWriter(@Nullable OrderingStore store) {
    this.store = store;
    goesOn =
        store != null
            && Stream.of(Table.USERS, Table.COUPONS, Table.PRODUCTS)
                .anyMatch(table -> !store.queries().chunk(table, 0, 1).isEmpty());
  }

  <R extends Row> void add(Table<R> table, R row) {
    add(table, row, Changes.none(), 0);
  }

  /** Adds a row and others that belong to it. */
  <R extends Row> void add(Table<R> table, R row, Changes others, int size) {
    if (store != null) {
      batch.add(new Unit<>(table, row, others));
      rows += 1 + size;
      if (rows >= BATCH) {
        flush();
      }
    }
  }

  /** Waits for the previous batch, then starts writing the current one. */
  private void flush() {
    await();
    if (batch.isEmpty()) {
      return;
    }
    List<Unit<?>> full = batch;
    writing = thread.submit(() -> write(full));
    batch = new ArrayList<>();
    rows = 0;
  }

  /** Writes all that was added. */
  void finish() {
    flush();
    await();
  }

  private void await() {
    try {
      writing.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted; copy again, and it goes on", e);
    }
  }

  private void write(List<Unit<?>> units) {
    if (store == null) {
      return;
    }
    var changes = Changes.builder();
    Rows there = goesOn ? store.read(keys(units)) : null;
    for (Unit<?> unit : units) {
      if (there == null || !isThere(unit, there)) {
        add(unit, changes);
      }
    }
    Changes all = changes.build();
    if (!all.isEmpty()) {
      commit(all, store);
    }
  }

  /** Waits for the running commit, so that after a failure it cannot overlap with the next copy. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(LONGEST_COMMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException(
            "the store has not answered for " + LONGEST_COMMIT.toMinutes() + " min");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void commit(Changes changes, OrderingStore store) {
    try {
      store.commit(changes);
    } catch (StoreGuardException taken) {
      throw new IllegalStateException(
          "two rows of the old shop have the same id or external id: " + taken.getMessage(), taken);
    }
  }

  /**
   * Returns the keys of the rows that must match if they already exist: each unit's main row, and
   * its balance and payment rows.
   */
  private static RowKeys keys(List<Unit<?>> units) {
    RowKeys.Builder keys = RowKeys.builder();
    for (Table<? extends Row> table : Table.WITH_ID) {
      keys.rows(table, RowIds.of(units.stream().flatMapToLong(unit -> unit.ids(table)).toArray()));
    }
    return keys.build();
  }

  private <R extends Row> boolean isThere(Unit<R> unit, Rows there) {
    R found = there.find(unit.table(), unit.row().id());
    boolean isSame =
        unit.row().equals(found)
            && isSame(Table.BALANCES, unit, there)
            && isSame(Table.PAYMENTS, unit, there);
    if (!isSame && found != null) {
      throw new IllegalStateException(
          "the store has other rows: those of another shop, sales since the copy, or a copy that was"
              + " explained differently. Copy into an empty one; Schema.in(...).deleteAllRows()"
              + " empties it. The difference is in %s %d".formatted(unit.table(), unit.row().id()));
    }
    return isSame;
  }

  private static <R extends Row> boolean isSame(Table<R> table, Unit<?> unit, Rows there) {
    return unit.others().inserts(table).stream()
        .allMatch(row -> row.equals(there.find(table, row.id())));
  }

  private static <R extends Row> void add(Unit<R> unit, Changes.Builder changes) {
    changes.insert(unit.table(), unit.row()).add(unit.others());
  }
}
