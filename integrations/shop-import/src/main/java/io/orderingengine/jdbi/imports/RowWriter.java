package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Row;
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
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the copied rows to a consumer in batches. A separate thread consumes one batch while the
 * next is read.
 */
final class RowWriter implements AutoCloseable {
  /**
   * The number of rows per commit. Larger batches are hardly faster, and would not fit into a
   * packet.
   */
  private static final int BATCH = 5_000;

  private static final Duration LONGEST_COMMIT = Duration.ofMinutes(5);

  private final @Nullable Consumer<List<Unit<?>>> consumer;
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
  record Unit<R extends Row>(Table<R> table, R row, Changes others) {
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
   * @param consumer null to discard the rows
   */
  RowWriter(@Nullable Consumer<List<Unit<?>>> consumer) {
    this.consumer = consumer;
  }

  <R extends Row> void add(Table<R> table, R row) {
    add(table, row, Changes.none(), 0);
  }

  /** Adds a row and others that belong to it. */
  <R extends Row> void add(Table<R> table, R row, Changes others, int size) {
    if (consumer != null) {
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
    if (consumer == null || batch.isEmpty()) {
      return;
    }
    List<Unit<?>> full = batch;
    writing = thread.submit(() -> consumer.accept(full));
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
      throw new IllegalStateException(
          "the import was interrupted; call copyTo again to resume it", e);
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
}
