package io.orderingengine.internal.report;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.history.MoneyWalk;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Shipment;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.spi.RowIds;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
            walks(orders)
                .flatMap(InvoiceReader::documentsOf)
                .filter(each -> !each.issuedAt().isBefore(from) && each.issuedAt().isBefore(before))
                .sorted(OLDEST_FIRST)
                .toList());
  }

  /** Returns the latest invoice of each order, all of which have had a shipment. */
  List<OpenInvoice> open(List<Order> orders, ZoneId zone) {
    Map<OrderId, Order> byId = orders.stream().collect(Collectors.toMap(Order::id, order -> order));
    LocalDate today = LocalDate.ofInstant(reader.now(), zone);
    Map<OrderId, OpenInvoice> open = new HashMap<>();
    walks(RowIds.of(orders, order -> order.id().value()))
        .forEach(
            walk -> {
              Order order = Objects.requireNonNull(byId.get(walk.order().facts().id()));
              documentsOf(walk)
                  .filter(each -> each.type() == Invoice.Type.INVOICE)
                  .forEach(each -> open.put(order.id(), open(order, each, walk, today, zone)));
            });
    return orders.stream().flatMap(order -> Stream.ofNullable(open.get(order.id()))).toList();
  }

  /**
   * A voided shipment keeps its invoice, because a closed day never changes, but starts no term.
   */
  private static OpenInvoice open(
      Order order, Invoice invoice, MoneyWalk walk, LocalDate today, ZoneId zone) {
    LocalDate day = LocalDate.ofInstant(invoice.issuedAt(), zone);
    Integer term = order.termDays();
    Instant shippedAt =
        walk.loaded().shipments().stream()
            .filter(shipment -> shipment.voidedAt() == null)
            .map(Shipment::createdAt)
            .min(Instant::compareTo)
            .orElse(null);
    LocalDate dueOn =
        term == null || shippedAt == null
            ? null
            : LocalDate.ofInstant(shippedAt, zone).plusDays(term);
    return new OpenInvoice(
        order, invoice.key(), day, dueOn, Math.max(0, ChronoUnit.DAYS.between(day, today)));
  }

  private Stream<MoneyWalk> walks(RowIds orders) {
    return orders
        .chunks()
        .map(ids -> reader.read(queries -> MoneyWalk.readWhole(ids, OrderTaxes.PARTS, queries)))
        .flatMap(List::stream);
  }

  private static Stream<Invoice> documentsOf(MoneyWalk walk) {
    return walk.derive(() -> new OrderInvoices(walk).all()).stream();
  }
}
