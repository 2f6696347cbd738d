package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exports the tax of the listed orders by invoice date, with one row per rate of each order and of
 * each credit note. The engine writes no invoices, so it dates an order at its payment or its first
 * shipment, whichever came first.
 */
public record InvoiceTaxExport(OrderingEngine engine, Clock clock) {
  public static final String FILE = "invoice-taxes.csv";

  public CsvFile file(PageContext context) {
    if (!isOffered(engine)) {
      throw new UnsupportedOperationException("these orders have no details");
    }
    List<String> titles = new ArrayList<>();
    titles.add(context.translate(Message.DATE) + " (" + context.zone() + ")");
    Stream.of(Message.ORDER, Message.EXTERNAL_ID, Message.TYPE)
        .forEach(title -> titles.add(context.translate(title)));
    titles.add(context.translate(Message.TAX_RATE) + " (%)");
    Stream.of(Message.NET, Message.TAX, Message.GROSS)
        .forEach(title -> titles.add(context.translate(title)));
    return new CsvFile(
        "invoice-taxes-" + LocalDate.ofInstant(clock.instant(), context.zone()) + ".csv",
        titles,
        new OrderListFilter(engine, context, clock)
            .batches()
            .flatMap(batch -> rows(batch, context)));
  }

  static boolean isOffered(OrderingEngine engine) {
    return TolerantReads.orElse(() -> engine.orders().details(List.of()).isEmpty(), () -> false);
  }

  private Stream<List<@Nullable Object>> rows(List<Order> batch, PageContext context) {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (OrderDetails details :
        engine.orders().details(batch.stream().map(Order::id).toList()).values()) {
      for (Document document : documents(details, context)) {
        for (TaxedAmount rate : document.rates()) {
          rows.add(
              Arrays.asList(
                  LocalDate.ofInstant(document.time(), context.zone()),
                  details.order().id().value(),
                  details.order().externalId(),
                  document.type(),
                  rate.percent(),
                  rate.net(),
                  rate.tax(),
                  rate.gross()));
        }
      }
    }
    return rows.stream();
  }

  /** An invoice, or with negative amounts a credit note. */
  private record Document(Instant time, String type, List<TaxedAmount> rates) {}

  private List<Document> documents(OrderDetails details, PageContext context) {
    TaxBreakdown tax = details.tax();
    Instant invoiced = invoiceDate(details);
    if (tax == null || invoiced == null) {
      return List.of();
    }
    List<Document> documents = new ArrayList<>();
    documents.add(new Document(invoiced, context.translate(Message.ORDER), tax.rates()));
    for (CreditNote note : details.creditNotes()) {
      documents.add(
          new Document(
              Collections.max(List.of(invoiced, note.createdAt())),
              context.translate(Message.CREDIT_NOTE, documents.size()),
              negated(Objects.requireNonNull(note.tax()).rates())));
    }
    Order order = details.order();
    if (order.status() == OrderStatus.CANCELLED && order.payment().paidAt() == null) {
      // An invoice that has come back unpaid has no credit note for its rest.
      List<TaxedAmount> all = documents.stream().flatMap(each -> each.rates().stream()).toList();
      var none = TaxedAmount.ofGross(BigDecimal.ZERO, Money.ZERO, Money.ZERO);
      List<TaxedAmount> rest =
          TaxBreakdown.of(tax.pricesIncludeTax(), all, none, List.of()).rates();
      documents.add(
          new Document(
              cancelledAt(order), context.label(OrderHistoryType.CANCELLED), negated(rest)));
    }
    return documents;
  }

  /** A voided shipment still counts, so that a closed month does not change. */
  private static @Nullable Instant invoiceDate(OrderDetails details) {
    return Stream.concat(
            Stream.ofNullable(details.order().payment().paidAt()),
            details.shipments().stream().map(Shipment::createdAt))
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  private Instant cancelledAt(Order order) {
    return engine.orders().history(order.id()).stream()
        .filter(
            entry ->
                entry.type() == OrderHistoryType.CANCELLED
                    || entry.type() == OrderHistoryType.EXPIRED)
        .map(OrderHistoryEntry::time)
        .findFirst()
        .orElseThrow();
  }

  private static List<TaxedAmount> negated(List<TaxedAmount> rates) {
    return rates.stream()
        .map(
            rate ->
                TaxedAmount.ofGross(rate.percent(), rate.gross().times(-1), rate.tax().times(-1)))
        .toList();
  }
}
