package io.orderingengine.contract.books.trade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the daily reports of a {@link RandomTrade}, after each of its steps. */
final class TradeDays {
  private final Map<LocalDate, Money> waived = new TreeMap<>();
  private long waivedSoFar;

  /** The totals of each day, as they were reported at the previous check. */
  private List<DayTotals> reported = List.of();

  static Totals today(OrderingEngine engine, Clock clock) {
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    return engine.reports().totals(today, today, ZoneOffset.UTC).total();
  }

  /** Asserts that the net and the waivers match the books, and that no closed day has changed. */
  void verify(OrderingEngine engine, TradeBooks books, LocalDate today) {
    var period = engine.reports().totals(TradeBooks.DAY, today, ZoneOffset.UTC);
    assertThat(period.total().revenue().total().amount())
        .as("revenue")
        .isEqualTo(books.sum(TradedOrder::net));
    assertThat(period.days())
        .as("closed days")
        .containsAll(reported.stream().filter(day -> day.date().isBefore(today)).toList());
    reported = period.days();

    long total = books.sum(order -> order.waived);
    waived.merge(today, Money.of(total - waivedSoFar), Money::plus);
    waivedSoFar = total;
    assertThat(engine.reports().waived(TradeBooks.DAY, today, ZoneOffset.UTC))
        .as("waived")
        .containsExactlyEntriesOf(waived);
  }
}
