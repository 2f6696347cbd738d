package io.orderingengine.internal.report;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceSums;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Calculates {@link StoreQueries#balanceSums} for a store without that query. Keeps only one chunk
 * of entries, and one sum per day and type. The sums are unbounded, because ids need not follow the
 * order in which the money moved.
 */
record BalanceScan(ReportDays period) {
  private static final int CHUNK = 1_000;

  private record Group(int day, BalanceEntryType type) {
    static final Group OPENING = new Group(-1, BalanceEntryType.TOP_UP);
  }

  /** Scans all entries. The queries must share one snapshot. */
  List<BalanceSums> sums(StoreQueries queries) {
    Map<Group, BigInteger> sums = new HashMap<>();
    List<BalanceHistoryRow> chunk = queries.chunk(Table.BALANCE_HISTORIES, 0, CHUNK);
    while (!chunk.isEmpty()) {
      List<BalanceHistoryRow> entries =
          chunk.stream().filter(row -> row.createdAt().isBefore(period.end())).toList();
      RowIds credits = creditsAmong(entries, queries);
      for (BalanceHistoryRow entry : entries) {
        sums.merge(group(entry, credits), BigInteger.valueOf(entry.amount()), BigInteger::add);
      }
      chunk = queries.chunk(Table.BALANCE_HISTORIES, chunk.get(chunk.size() - 1).id(), CHUNK);
    }
    List<BalanceSums> all = new ArrayList<>();
    sums.forEach(
        (group, sum) -> all.add(new BalanceSums(group.day, group.type, sum.longValueExact())));
    return all;
  }

  private RowIds creditsAmong(List<BalanceHistoryRow> entries, StoreQueries queries) {
    RowIds ids = RowIds.of(entries.stream().filter(this::mayBeCredit).toList(), Row::id);
    return ids.isEmpty()
        ? ids
        : RowIds.of(queries.findByKeys(Table.STORE_CREDITS, ids), StoreCreditRow::balanceHistoryId);
  }

  private boolean mayBeCredit(BalanceHistoryRow entry) {
    BalanceEntryType type = entry.transactionType();
    return !entry.createdAt().isBefore(period.start())
        && (type == BalanceEntryType.TOP_UP || type == BalanceEntryType.WITHDRAWAL);
  }

  private Group group(BalanceHistoryRow entry, RowIds credits) {
    int day = period.indexOf(entry.createdAt());
    BalanceEntryType type =
        credits.indexOf(entry.id()) >= 0 ? BalanceEntryType.STORE_CREDIT : entry.transactionType();
    return day < 0 ? Group.OPENING : new Group(day, type);
  }
}
