package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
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
 * Allocates blocks of ids for all tables and processes, using the identity column of the {@code
 * id_block} table. The database never reuses an identity value, even after a rollback, so
 * transactions do not wait for each other. Thread-safe.
 *
 * <p>A failover can break that guarantee: MySQL loses values that were rolled back, and
 * PostgreSQL's logical replication does not copy sequences. The application can also assign ids
 * itself. Each new block is therefore checked. If the block is in use, the counter is advanced past
 * the nearby used ids.
 */
public final class IdBlockAllocator {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");
  private static final int MAX_ATTEMPTS = 100;

  /**
   * The size of the range that is searched for the highest used id. The range is bounded because
   * some applications also assign far larger ids.
   */
  private static final long SEARCH_RANGE = 1_000_000_000;

  private final TransactionStrategy transactions;
  private final SqlSyntax syntax;
  private final String table;

  /** A SQL expression for the highest used id in a range, or 0 if the range is unused. */
  private final String highestUsedId;

  public IdBlockAllocator(TransactionStrategy transactions, StoreTables tables) {
    this.transactions = transactions;
    syntax = tables.syntax();
    table = tables.name("id_block");
    highestUsedId =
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
                        + syntax.noCacheCondition()
                        + ")")
            .collect(Collectors.joining(", ", "GREATEST(", ")"));
  }

  /** Returns the first id of a new block of {@link OrderingStore#MAX_IDS} ids. */
  public long nextBlock() {
    var number = new AtomicLong();
    for (int attempt = 1; ; attempt++) {
      try {
        transactions.run(syntax.nextIdentity(table, row -> number.set(row.getLong(1))));
        long first = (number.get() - 1) * OrderingStore.MAX_IDS + 1;
        if (highestUsedId(first, first + OrderingStore.MAX_IDS - 1) == 0) {
          return first;
        }
        skip(first);
      } catch (StoreGuardException taken) {
        if (attempt == MAX_ATTEMPTS) {
          throw taken;
        }
        skip(1);
      }
    }
  }

  /**
   * Ensures that ids up to {@code last} are never allocated. Must not run concurrently with other
   * allocations.
   */
  public void reserveUpTo(long last) {
    long block = last / OrderingStore.MAX_IDS + 1;
    if (lastBlock() < block) {
      transactions.run(syntax.restartIdentity(table, block + 1));
    }
  }

  private long highestUsedId(long from, long until) {
    return number(row -> syntax.selectOverRange(highestUsedId, new IdRange(from, until), row));
  }

  private long lastBlock() {
    return number(row -> Select.of("SELECT COALESCE(MAX(id), 0) FROM " + table, row));
  }

  private long number(Function<RowHandler, Select<?>> query) {
    var number = new AtomicLong();
    transactions.run(List.of(query.apply(row -> number.set(row.getLong(1)))));
    return number.get();
  }

  /**
   * Advances the block counter past the ids that are in use.
   *
   * @param from the first id of a block that is in use
   */
  private void skip(long from) {
    long last =
        Math.max(lastBlock(), highestUsedId(from, from + SEARCH_RANGE) / OrderingStore.MAX_IDS + 1);
    LOG.log(
        Level.INFO,
        "{0} skips ahead past {1}, because lower ids are already in use. The application assigned"
            + " them, or the database issued ids twice, as it may after a failover.",
        table,
        String.valueOf(last));
    transactions.run(syntax.advanceIdentity(table, last));
  }
}
