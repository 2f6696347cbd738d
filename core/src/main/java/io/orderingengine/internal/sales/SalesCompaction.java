package io.orderingengine.internal.sales;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.support.WorkItem;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Merges and deletes sales rows. The totals stay correct after any failure. Not thread-safe. */
final class SalesCompaction {
  /** The maximum number of rows that one transaction replaces or deletes. */
  private static final int MAX_REPLACED = 2_000;

  private final OrderingStore store;
  private final LongSupplier ids;

  /** Null for a query, which ignores a failed commit instead of looking for its cause. */
  private final @Nullable IsolatedRun run;

  private int removedRows;
  private boolean hasFailed;

  SalesCompaction(OrderingStore store, LongSupplier ids, @Nullable IsolatedRun run) {
    this.store = store;
    this.ids = ids;
    this.run = run;
  }

  /** Returns the net number of rows removed. */
  int removedRows() {
    return removedRows;
  }

  /** Returns whether a batch has failed, so that its rows were merged only in parts, if at all. */
  boolean hasFailed() {
    return hasFailed;
  }

  /** Deletes one batch of old rows, and returns whether more may remain. */
  boolean deleteExpired(Instant before) {
    int earlier = removedRows;
    List<SalesRow> expired = store.queries().sales(Instant.EPOCH, before, MAX_REPLACED);
    process(expired, this::delete);
    return expired.size() == MAX_REPLACED && removedRows > earlier;
  }

  private void delete(List<SalesRow> rows) {
    var changes = Changes.builder();
    rows.forEach(row -> changes.delete(Table.SALES, row));
    commit(changes, rows.size());
  }

  /** Reports a row that cannot be parsed. A query must fail instead, or it would omit sales. */
  boolean skipsAsDamaged(SalesRow row) {
    if (run == null) {
      return false;
    }
    try {
      var unused = SalesTally.of(List.of(row));
      return false;
    } catch (DamagedRowException damaged) {
      run.fail(item(row), damaged);
      return true;
    }
  }

  /** Merges the rows of one period into fewer rows, and returns whether it has removed any. */
  boolean merge(List<SalesRow> period) {
    int earlier = removedRows;
    for (int i = 0; i < period.size(); i += MAX_REPLACED) {
      List<SalesRow> rows = period.subList(i, Math.min(i + MAX_REPLACED, period.size()));
      if (SalesTally.of(rows).texts().size() < rows.size()) {
        process(rows, this::replace);
      }
    }
    return removedRows > earlier;
  }

  /**
   * The commit checks that each old row still exists, so only one of two concurrent merges
   * succeeds.
   */
  private void replace(List<SalesRow> rows) {
    List<String> texts = SalesTally.of(rows).texts();
    var changes = Changes.builder();
    for (SalesRow row : rows) {
      changes.update(Table.SALES, row, row).delete(Table.SALES, row);
    }
    Instant time = rows.get(0).createdAt();
    texts.forEach(units -> changes.insert(Table.SALES, new SalesRow(ids.getAsLong(), units, time)));
    commit(changes, rows.size() - texts.size());
  }

  private void process(List<SalesRow> rows, Consumer<List<SalesRow>> work) {
    if (run != null) {
      run.process(rows, SalesCompaction::item, some -> notingFailure(some, work));
    } else if (!rows.isEmpty()) {
      try {
        work.accept(rows);
      } catch (StoreException ignored) {
        // Maintenance or the next query tries again.
      }
    }
  }

  private void notingFailure(List<SalesRow> rows, Consumer<List<SalesRow>> work) {
    try {
      work.accept(rows);
    } catch (RuntimeException failure) {
      hasFailed = true;
      throw failure;
    }
  }

  private static WorkItem item(SalesRow row) {
    return new WorkItem("sales row", row.id());
  }

  private void commit(Changes.Builder changes, int fewerRows) {
    try {
      store.commit(changes.build());
      removedRows += fewerRows;
    } catch (StoreGuardException ignored) {
      // Another process has merged the rows.
    }
  }
}
