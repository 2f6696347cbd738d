package io.orderingengine.internal.report;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.spi.BalanceSums;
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
record BalanceReportReader(QueryGateway reader, ReportDays period) {
  PeriodBalances read() {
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

  private List<BalanceSums> sums() {
    return reader
        .read(queries -> Optional.ofNullable(queries.balanceSums(period.bounds())))
        .orElseGet(() -> reader.readAtOneMoment(new BalanceScan(period)::sums));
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
