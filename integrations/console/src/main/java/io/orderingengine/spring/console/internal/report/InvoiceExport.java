package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.report.Invoice;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports a period's invoices, credit notes and cancellations, with one row per tax rate. */
public record InvoiceExport(OrderingEngine engine, ReportPeriod period, PageContext context) {
  public static final String FILE = "invoices.csv";

  private static final int BATCH_SIZE = 500;

  CsvFile file() {
    List<String> titles = new ArrayList<>();
    titles.add(context.translate(Message.DATE) + " (" + context.zone() + ")");
    Stream.of(Message.ORDER, Message.EXTERNAL_ID, Message.TYPE)
        .forEach(title -> titles.add(context.translate(title)));
    titles.add(context.translate(Message.TAX_RATE) + " (%)");
    Stream.of(Message.NET, Message.TAX, Message.GROSS, Message.DOCUMENT_KEY)
        .forEach(title -> titles.add(context.translate(title)));
    Iterator<Invoice> all =
        engine.reports().invoices(period.first(), period.last(), context.zone()).iterator();
    return new CsvFile(
        "invoices-" + period.first() + "-" + period.last() + ".csv",
        titles,
        Stream.iterate(batch(all), batch -> !batch.isEmpty(), previous -> batch(all))
            .flatMap(batch -> rows(batch).stream()));
  }

  private static List<Invoice> batch(Iterator<Invoice> all) {
    List<Invoice> batch = new ArrayList<>();
    while (batch.size() < BATCH_SIZE && all.hasNext()) {
      batch.add(all.next());
    }
    return batch;
  }

  private List<List<@Nullable Object>> rows(List<Invoice> batch) {
    Map<OrderId, OrderDetails> orders =
        engine.orders().details(batch.stream().map(Invoice::orderId).distinct().toList());
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (Invoice invoice : batch) {
      Order order = Objects.requireNonNull(orders.get(invoice.orderId())).order();
      invoice.rates().forEach(rate -> rows.add(row(invoice, order, rate)));
      if (invoice.rates().isEmpty()) {
        rows.add(row(invoice, order, null));
      }
    }
    return rows;
  }

  /** A document without rates has empty cells, because zero would read as tax-free. */
  private List<@Nullable Object> row(Invoice invoice, Order order, @Nullable TaxedAmount rate) {
    return Arrays.asList(
        LocalDate.ofInstant(invoice.issuedAt(), context.zone()),
        order.id().value(),
        order.externalId(),
        invoice.type(),
        rate == null ? null : rate.percent(),
        rate == null ? null : rate.net(),
        rate == null ? null : rate.tax(),
        rate == null ? invoice.gross() : rate.gross(),
        invoice.key());
  }
}
