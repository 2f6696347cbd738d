package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.report.JournalLine;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Exports the journal of a period, oldest first. It has no total, so that each column can be
 * summed.
 */
public record JournalExport(OrderingEngine engine, ReportPeriod period, PageContext context) {
  public static final String FILE = "journal.csv";

  private static final List<Column> COLUMNS =
      List.of(
          new Column(Message.WHEN, JournalLine::time),
          new Column(Message.TYPE, JournalLine::type),
          new Column(Message.ORDER, line -> line.orderId() == null ? null : line.orderId().value()),
          new Column(Message.CUSTOMER_ID, line -> line.userId().value()),
          new Column(Message.REFERENCE, JournalLine::paymentId),
          new Column(Message.PAYMENT_EVENT_ID, JournalLine::reference),
          new Column(Message.REASON, JournalLine::reason),
          new Column(Message.PROVIDERS, JournalLine::providers),
          new Column(Message.JOURNAL_MANUAL, JournalLine::manual),
          new Column(Message.JOURNAL_TOP_UPS, JournalLine::topUps),
          new Column(Message.BALANCE_REPORT, JournalLine::balances),
          new Column(Message.JOURNAL_HELD, JournalLine::heldByOrders),
          new Column(Message.REVENUE, JournalLine::revenue),
          new Column(Message.REVENUE_TAX, JournalLine::tax));

  private record Column(Message title, Function<JournalLine, @Nullable Object> cell) {}

  CsvFile file() {

    List<String> titles =
        COLUMNS.stream()
            .map(Column::title)
            .map(
                title ->
                    context.translate(title)
                        + (title == Message.WHEN ? " (" + context.zone() + ")" : ""))
            .toList();
    return new CsvFile(
        "journal-" + period.first() + "-" + period.last() + ".csv",
        titles,
        engine
            .reports()
            .journal(period.first(), period.last(), context.zone())
            .map(JournalExport::row));
  }

  private static List<@Nullable Object> row(JournalLine line) {
    List<@Nullable Object> cells = new ArrayList<>();
    COLUMNS.forEach(column -> cells.add(column.cell().apply(line)));
    return cells;
  }
}
