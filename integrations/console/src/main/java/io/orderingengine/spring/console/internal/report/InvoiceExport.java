package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.report.Invoice;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports a period's invoices, credit notes and cancellations, with one row per tax rate. */
public record InvoiceExport(OrderingEngine engine, ReportPeriod period, PageContext context) {
  public static final String FILE = "invoices.csv";

  CsvFile file() {
    List<String> titles = new ArrayList<>();
    titles.add(context.translate(Message.DATE) + " (" + context.zone() + ")");
    Stream.of(Message.ORDER, Message.EXTERNAL_ID, Message.TYPE)
        .forEach(title -> titles.add(context.translate(title)));
    titles.add(context.translate(Message.TAX_RATE) + " (%)");
    Stream.of(Message.NET, Message.TAX, Message.GROSS, Message.DOCUMENT_KEY)
        .forEach(title -> titles.add(context.translate(title)));
    return new CsvFile(
        "invoices-" + period.first() + "-" + period.last() + ".csv",
        titles,
        engine
            .reports()
            .invoices(period.first(), period.last(), context.zone())
            .flatMap(this::rows));
  }

  private Stream<List<@Nullable Object>> rows(Invoice invoice) {
    return invoice.rates().isEmpty()
        ? Stream.of(row(invoice, null))
        : invoice.rates().stream().map(rate -> row(invoice, rate));
  }

  /** A document without rates has empty cells, because zero would read as tax-free. */
  private List<@Nullable Object> row(Invoice invoice, @Nullable TaxedAmount rate) {
    return Arrays.asList(
        LocalDate.ofInstant(invoice.issuedAt(), context.zone()),
        invoice.orderId().value(),
        invoice.orderExternalId(),
        invoice.type(),
        rate == null ? null : rate.percent(),
        rate == null ? null : rate.net(),
        rate == null ? null : rate.tax(),
        rate == null ? invoice.gross() : rate.gross(),
        invoice.key());
  }
}
