package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the copied rows to a consumer in batches. A background thread consumes one batch while the
 * next batch is read.
 */
final class BatchingRowWriter implements AutoCloseable {
  /**
   * The number of rows per commit. Larger batches are barely faster, and would exceed the
   * database's packet size limit.
   */
  private static final int BATCH = 5_000;

  private static final Duration LONGEST_COMMIT = Duration.ofMinutes(5);

  private final @Nullable Consumer<List<RowGroup<?>>> consumer;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private @Nullable FutureTask<?> writing;
  private List<RowGroup<?>> batch = new ArrayList<>();
  private int rows;

  /**
   * A main row and its dependent rows, which are committed atomically.
   *
   * @param row the main row; if it is in the store, the whole group has been written
   * @param others the inserts of the dependent rows
   */
  record RowGroup<R extends Row>(Table<R> table, R row, Changes others) {
    LongStream ids(Table<? extends Row> of) {
      boolean isMoney = of == Table.BALANCES || of == Table.PAYMENTS;
      return of == table
          ? LongStream.of(row.id())
          : isMoney ? others.inserts(of).stream().mapToLong(Row::id) : LongStream.empty();
    }

    void addTo(Changes.Builder changes) {
      changes.insert(table, row).add(others);
    }
  }

  /**
   * Creates a writer.
   *
   * @param consumer receives each batch; null to discard the rows
   */
  BatchingRowWriter(@Nullable Consumer<List<RowGroup<?>>> consumer) {
    this.consumer = consumer;
  }

  <R extends Row> void add(Table<R> table, R row) {
    add(table, row, Changes.none(), 0);
  }

  /** Adds a main row and its dependent rows. */
  <R extends Row> void add(Table<R> table, R row, Changes others, int size) {
    if (consumer != null) {
      batch.add(new RowGroup<>(table, row, others));
      rows += 1 + size;
      if (rows >= BATCH) {
        flush();
      }
    }
  }

  /** Waits for the previous batch, then starts writing the current one. */
  private void flush() {
    await();
    if (consumer == null || batch.isEmpty()) {
      return;
    }
    List<RowGroup<?>> full = batch;
    writing = new FutureTask<>(() -> consumer.accept(full), true);
    thread.execute(writing);
    batch = new ArrayList<>();
    rows = 0;
  }

  /** Writes all remaining rows, and waits until they are written. */
  void finish() {
    flush();
    await();
  }

  private void await() {
    try {
      if (writing != null) {
        writing.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "the import was interrupted; call copyTo again to resume it", e);
    }
  }

  /**
   * Waits for the commit in progress, so that a failed import is no longer writing when the import
   * is retried.
   */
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
}
