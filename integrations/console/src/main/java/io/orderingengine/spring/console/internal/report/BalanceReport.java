package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.spring.console.internal.page.DashboardTile;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Shows and exports what the shop owes on its customers' balances. */
record BalanceReport(OrderingEngine engine, ReportPeriod period, PageContext context)
    implements OptionalSection {
  private static final List<Column> COLUMNS =
      List.of(
          new Column(Message.BALANCES_OPENING, BalanceTotals::opening),
          new Column(Message.BALANCES_TOP_UPS, BalanceTotals::topUps),
          new Column(Message.BALANCES_CREDIT, BalanceTotals::storeCredit),
          new Column(Message.BALANCES_REFUNDS, BalanceTotals::refunds),
          new Column(Message.BALANCES_SPENT, BalanceTotals::spent),
          new Column(Message.BALANCES_WITHDRAWALS, BalanceTotals::withdrawals),
          new Column(Message.BALANCES_CLOSING, BalanceTotals::closing));

  static final List<Message> TITLES = COLUMNS.stream().map(Column::title).toList();

  private record Column(Message title, Function<BalanceTotals, Money> amount) {}

  /** Returns nothing if all figures are zero. */
  @Override
  public Html section() {
    BalanceTotals total = read().total();
    if (total.equals(BalanceTotals.ZERO)) {
      return Html.NOTHING;
    }
    var html = new LocalizedHtml(context);
    List<Html> tiles =
        COLUMNS.stream()
            .map(column -> DashboardTile.of(context, column.title, column.amount.apply(total)))
            .map(DashboardTile::html)
            .toList();
    return html.section(
        Message.BALANCE_REPORT, DashboardTile.row(tiles), html.hint(Message.BALANCE_REPORT_HINT));
  }

  @Override
  public Html notice(@Nullable Throwable failure) {
    return new LocalizedHtml(context)
        .section(
            Message.BALANCE_REPORT,
            Html.note("notice", context.translate(Message.BALANCE_REPORT_MISSING)),
            failure == null ? null : Html.note("problem", context.describe(failure)));
  }

  /** Returns no days after an overflow, so that one huge balance cannot prevent the export. */
  Map<LocalDate, BalanceTotals> days() {
    try {
      return read().days();
    } catch (ArithmeticException overflow) {
      return Map.of();
    }
  }

  /** Returns a row's cells, followed by the balances. Unknown balances have empty cells. */
  static List<@Nullable Object> append(List<@Nullable Object> cells, @Nullable BalanceTotals day) {
    List<@Nullable Object> row = new ArrayList<>(cells);
    COLUMNS.forEach(column -> row.add(day == null ? null : column.amount.apply(day)));
    return row;
  }

  private PeriodBalances read() {
    return engine.reports().balances(period.first(), period.last(), context.zone());
  }
}
