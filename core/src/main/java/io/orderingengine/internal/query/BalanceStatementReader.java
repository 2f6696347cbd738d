package io.orderingengine.internal.query;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.StatementRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a balance's history with a running balance. Thread-safe.
 *
 * <p>History entries do not store the running balance, because all concurrent commands on the same
 * balance would then conflict. They only have to commit in the order of their times. The store
 * normally computes the running balance from the current balance and all newer entries. If a page
 * ends with an old entry, the running balance is instead passed along in the request for the next
 * page. That entry must be so old that no open transaction can still commit an earlier entry.
 */
public record BalanceStatementReader(CommandGateway gateway) {
  /** An upper bound on the time that a command or the application's transaction takes to commit. */
  private static final Duration COMMIT_DELAY = Duration.ofMinutes(5);

  public Page<StatementLine> page(long userId, PageRequest request) {
    Instant settled = gateway.now().minus(COMMIT_DELAY);
    Page<StatementLine> page =
        gateway.page(
            request,
            (queries, keyset) ->
                lines(read(userId, request, keyset, queries), keyset.newestFirst(), queries),
            line -> new Position(line.entry().createdAt(), line.entry().id()),
            line -> line);
    return new Page<>(page.items(), page.next().map(next -> carry(next, page.items(), settled)));
  }

  private static StatementRows read(
      long userId, PageRequest request, Keyset keyset, StoreQueries queries) {
    if (request.after() == null && !request.newestFirst()) {
      return new StatementRows(queries.balanceHistory(userId, keyset), 0);
    }
    Money carried = request.runningTotal();
    return carried != null && belongsTo(userId, request.after(), queries)
        ? new StatementRows(queries.balanceHistory(userId, keyset), carried.amount())
        : queries.statement(userId, keyset);
  }

  private static boolean belongsTo(long userId, @Nullable Position position, StoreQueries queries) {
    BalanceHistoryRow entry =
        position == null ? null : queries.find(Table.BALANCE_HISTORIES, position.id());
    return entry != null && entry.balanceId() == userId;
  }

  private static List<StatementLine> lines(
      StatementRows rows, boolean newestFirst, StoreQueries queries) {
    List<StatementLine> lines = new ArrayList<>();
    long balance = rows.start();
    for (BalanceEntry entry : BalanceEntries.of(rows.entries(), queries)) {
      balance += newestFirst ? 0 : entry.amount().amount();
      lines.add(new StatementLine(entry, Money.of(balance)));
      balance -= newestFirst ? entry.amount().amount() : 0;
    }
    return lines;
  }

  private static PageRequest carry(PageRequest next, List<StatementLine> lines, Instant settled) {
    StatementLine last = lines.get(lines.size() - 1);
    if (last.entry().createdAt().isAfter(settled)) {
      return next;
    }
    Money start =
        next.newestFirst()
            ? Money.of(last.balanceAfter().amount() - last.entry().amount().amount())
            : last.balanceAfter();
    return new PageRequest(next.size(), next.newestFirst(), next.after(), start);
  }
}
