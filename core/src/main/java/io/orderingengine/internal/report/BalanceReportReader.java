package io.orderingengine.internal.report;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.exception.StoreException;
import io.orderingengine.internal.gateway.QueryGateway;
import io.orderingengine.internal.gateway.TableChecks;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.spi.BalanceSums;
import io.orderingengine.spi.Table;
import io.orderingengine.support.SqlStates;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the report of balances from the store's sums, or else from a scan. Thread-safe. */
public record BalanceReportReader(QueryGateway reader, TableChecks tables, ReportDays period) {
  public PeriodBalances read() {
    Map<Integer, List<BalanceSums>> byDay =
        sums().stream().collect(Collectors.groupingBy(BalanceSums::interval));
    Money opening = sum(byDay.getOrDefault(-1, List.of()).stream());
    Money owed = opening;
    Map<LocalDate, BalanceTotals> days = new HashMap<>();
    List<BalanceSums> all = new ArrayList<>();
    for (LocalDate date : period.dates()) {
      List<BalanceSums> changes = byDay.getOrDefault(days.size(), List.of());
      BalanceTotals day = totals(owed, changes);
      days.put(date, day);
      all.addAll(changes);
      owed = day.closing();
    }
    return new PeriodBalances(days, totals(opening, all));
  }

  /** Refuses a user without the grant, because store credit would otherwise count as top-ups. */
  private List<BalanceSums> sums() {
    tables.requireGrants(List.of(Table.STORE_CREDITS));
    try {
      return reader
          .read(queries -> Optional.ofNullable(queries.balanceSums(period.bounds())))
          .orElseGet(this::scan);
    } catch (StoreException failure) {
      // The JDBI store declares this table present even if it is denied.
      if (SqlStates.isAccessDenied(failure)
          || reader.read(queries -> queries.isDenied(Table.STORE_CREDITS))) {
        throw new UnsupportedOperationException(
            "this call reads the tables balance, balance_history and store_credit:"
                + " GRANT SELECT on them to your database user",
            failure);
      }
      throw failure;
    }
  }

  /** Looks for the table first, because a failed query can abort the snapshot's transaction. */
  private List<BalanceSums> scan() {
    var scan = new BalanceScan(period, tables.hasTable(Table.STORE_CREDITS));
    return reader.readAtOneMoment(scan::sums);
  }

  private static BalanceTotals totals(Money opening, List<BalanceSums> changes) {
    Function<BalanceEntryType, Money> change =
        type -> sum(changes.stream().filter(each -> each.type() == type));
    return new BalanceTotals(
        opening,
        change.apply(BalanceEntryType.TOP_UP),
        change.apply(BalanceEntryType.STORE_CREDIT),
        change.apply(BalanceEntryType.REFUND),
        Money.ZERO.minus(change.apply(BalanceEntryType.USE)),
        Money.ZERO.minus(change.apply(BalanceEntryType.WITHDRAWAL)));
  }

  private static Money sum(Stream<BalanceSums> sums) {
    return Money.of(sums.mapToLong(BalanceSums::amount).reduce(0, Math::addExact));
  }
}
