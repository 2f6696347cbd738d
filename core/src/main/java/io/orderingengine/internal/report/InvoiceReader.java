package io.orderingengine.internal.report;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.history.MoneyWalk;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.spi.RowIds;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the invoices of a period, in {@link TimeSlices}, and those of orders. Thread-safe. */
record InvoiceReader(QueryGateway reader) {
  /** An order's documents of one instant stay in their sequence. */
  private static final Comparator<Invoice> OLDEST_FIRST =
      Comparator.comparing(Invoice::issuedAt).thenComparing(each -> each.orderId().value());

  Stream<Invoice> of(ReportDays period) {
    return new TimeSlices<>(period, this::find).lines();
  }

  private TimeSlices.Found<Invoice> find(Instant from, Instant before, int limit) {
    RowIds orders =
        reader.read(
            queries ->
                queries
                    .ordersWithMovements(from, before)
                    .and(queries.ordersWithUnpaidShipments(from, before)));
    return new TimeSlices.Found<>(
        orders.size(),
        () ->
            documents(orders)
                .filter(each -> !each.issuedAt().isBefore(from) && each.issuedAt().isBefore(before))
                .sorted(OLDEST_FIRST)
                .toList());
  }

  /** Returns the latest invoice of each order, all of which have had a shipment. */
  List<OpenInvoice> open(List<Order> orders, ZoneId zone) {
    Map<OrderId, Invoice> latest =
        documents(RowIds.of(orders, order -> order.id().value()))
            .filter(each -> each.type() == Invoice.Type.INVOICE)
            .collect(Collectors.toMap(Invoice::orderId, each -> each, (first, later) -> later));
    LocalDate today = LocalDate.ofInstant(reader.now(), zone);
    return orders.stream()
        .flatMap(
            order ->
                Stream.ofNullable(latest.get(order.id()))
                    .map(invoice -> open(order, invoice, today, zone)))
        .toList();
  }

  private static OpenInvoice open(Order order, Invoice invoice, LocalDate today, ZoneId zone) {
    LocalDate day = LocalDate.ofInstant(invoice.issuedAt(), zone);
    Integer term = order.termDays();
    return new OpenInvoice(
        order,
        invoice.key(),
        day,
        term == null ? null : day.plusDays(term),
        Math.max(0, ChronoUnit.DAYS.between(day, today)));
  }

  private Stream<Invoice> documents(RowIds orders) {
    return orders
        .chunks()
        .map(ids -> reader.read(queries -> MoneyWalk.readWhole(ids, OrderTaxes.PARTS, queries)))
        .flatMap(List::stream)
        .flatMap(walk -> walk.derive(() -> new OrderInvoices(walk).all()).stream());
  }
}
