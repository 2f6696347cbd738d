package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Names what a command that has timed out was waiting for, and reports timeouts in the queue to the
 * {@link LoadShedder}. Thread-safe.
 *
 * @param waitsForPool returns whether a commit thread is waiting for a connection
 */
record TimeoutDiagnosis(LoadShedder shedder, BooleanSupplier waitsForPool) {
  /** The tables whose ids reveal nothing about a customer. */
  private static final Set<Table<?>> SHOP_TABLES =
      Set.of(Table.PRODUCTS, Table.PRODUCT_OPTIONS, Table.COUPONS);

  StoreTimeoutException of(QueuedCommand<?> command) {
    Deadline deadline = command.deadline();
    QueuedCommand.Deferral deferral = command.deferral();
    if (deferral != null) {
      return deadline.timeoutException(lock(deferral.lockedRow()), deferral.cause());
    }
    long now = System.nanoTime();
    if (shedder.isStalled(now)) {
      String awaited = waitsForPool.getAsBoolean() ? "a connection from the pool" : "the database";
      return deadline.timeoutException(
          "the queue stood still while the engine waited for " + awaited, null);
    }
    if (command.hasRun()) {
      return deadline.timeoutException(
          "it had to run again after a conflict, a locked row or a second read", null);
    }
    if (deadline.nanoTime() - command.queuedAt() < deadline.timeout().toNanos() / 2) {
      return deadline.timeoutException("its lookups took most of that time", null);
    }
    Throwable overload =
        command.isArrival() ? shedder.recordTimeout(command.queuedAt(), now) : null;
    return deadline.timeoutException("it waited in the queue behind other commands", overload);
  }

  private static String lock(@Nullable String row) {
    return row == null
        ? "its statements timed out in the database, usually because a row or a table is locked"
        : "another transaction has locked " + row;
  }

  /** Describes the first wanted row that is locked, or returns null if there is none. */
  static @Nullable String lockedRow(RowKeys wanted, RowKeys locked) {
    for (Table<? extends Row> table : locked.tables()) {
      for (long id : wanted.ids(table).toArray()) {
        if (locked.ids(table).indexOf(id) >= 0) {
          String row = SHOP_TABLES.contains(table) ? "row " + id : "a row";
          return row + " of the table " + table.name();
        }
      }
    }
    return null;
  }
}
