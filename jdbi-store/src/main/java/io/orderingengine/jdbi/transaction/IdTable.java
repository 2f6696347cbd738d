package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.SqlStatement.EachRow;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reserves blocks of ids with the identity column of a table, for all tables and processes. The
 * database never reuses a number, even after a rollback, so transactions do not wait for each
 * other. Thread-safe.
 *
 * <p>After a failover it may: MySQL does not remember numbers that were rolled back, and logical
 * replication of PostgreSQL does not copy the counter. The application can choose ids too. So each
 * block is checked, and the counter moved past the ids near it if the block is in use.
 */
public final class IdTable {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");
  private static final int ATTEMPTS = 100;

  /** How far to look for the last id in use. Some applications have ids that are much farther. */
  private static final long FAR = 1_000_000_000;

  private final Transactions transactions;
  private final Database database;
  private final String table;

  /** An expression for the largest id that is in use in a range, or 0. */
  private final String largest;

  public IdTable(Transactions transactions, StoreTables tables) {
    this.transactions = transactions;
    database = tables.database();
    table = tables.name("id_block");
    largest =
        Stream.concat(
                Table.WITH_ID.stream()
                    .filter(each -> each != Table.BALANCES && each != Table.SETTINGS)
                    .map(Table::name),
                Stream.of("commit_marker"))
            .map(
                name ->
                    "(SELECT COALESCE(MAX(id), 0) FROM "
                        + tables.name(name)
                        + " WHERE id BETWEEN %1$s AND %2$s"
                        + database.fresh()
                        + ")")
            .collect(Collectors.joining(", ", "GREATEST(", ")"));
  }

  /** Returns the first id of a new block of {@link OrderingStore#MAX_IDS} ids. */
  public long nextBlock() {
    var number = new AtomicLong();
    for (int attempt = 1; ; attempt++) {
      try {
        transactions.run(database.next(table, row -> number.set(row.getLong(1))));
        long first = (number.get() - 1) * OrderingStore.MAX_IDS + 1;
        if (largest(first, first + OrderingStore.MAX_IDS - 1) == 0) {
          return first;
        }
        skip(first);
      } catch (StoreGuardException taken) {
        if (attempt == ATTEMPTS) {
          throw taken;
        }
        skip(1);
      }
    }
  }

  /** Never returns ids up to this one. Nobody else may reserve ids at the same time. */
  public void reserveUpTo(long last) {
    long block = last / OrderingStore.MAX_IDS + 1;
    if (blocks() < block) {
      transactions.run(database.restart(table, block + 1));
    }
  }

  private long largest(long from, long until) {
    return number(row -> database.select(largest, new IdRange(from, until), row));
  }

  private long blocks() {
    return number(row -> Select.of("SELECT COALESCE(MAX(id), 0) FROM " + table, row));
  }

  private long number(Function<EachRow, Select<?>> query) {
    var number = new AtomicLong();
    transactions.run(List.of(query.apply(row -> number.set(row.getLong(1)))));
    return number.get();
  }

  /**
   * Moves the counter past the ids in use.
   *
   * @param from the first id of a block that is in use
   */
  private void skip(long from) {
    long last = Math.max(blocks(), largest(from, from + FAR) / OrderingStore.MAX_IDS + 1);
    LOG.log(
        Level.INFO,
        "{0} skips ahead past {1}, because lower ids are already in use. The application assigned"
            + " them, or the database issued ids twice, as it may after a failover.",
        table,
        String.valueOf(last));
    transactions.run(database.skip(table, last));
  }
}
