package io.orderingengine.internal.report;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.history.MoneyWalk;
import io.orderingengine.internal.order.history.OrderTaxes;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the invoices of a period, in {@link TimeSlices}, and those of orders. Thread-safe. */
record InvoiceReader(QueryGateway reader) {
  /** An order's documents of one instant stay in their sequence. */
  private static final Comparator<Invoice> OLDEST_FIRST =
      Comparator.comparing(Invoice::issuedAt).thenComparing(each -> each.orderId().value());

  private static final OrderSelection WITH_SHIPMENTS =
      OrderSelection.of(OrderParts.of(OrderPart.SHIPMENTS));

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

  /** Returns the latest invoice of each order, all of which are unpaid. */
  List<OpenInvoice> open(List<Order> orders, ZoneId zone) {
    Map<Long, LoadedOrder> loaded =
        RowIds.of(orders, order -> order.id().value())
            .chunks()
            .flatMap(
                ids ->
                    reader.read(queries -> OrderLoader.load(ids, WITH_SHIPMENTS, queries)).stream())
            .collect(Collectors.toMap(LoadedOrder::id, order -> order));
    Map<OrderId, Invoice> afterPayment =
        latestInvoices(loaded.values().stream().filter(LoadedOrder::mayHaveBeenPaid).toList());
    return orders.stream()
        .map(
            order ->
                open(
                    order,
                    Objects.requireNonNull(loaded.get(order.id().value())).shipments(),
                    afterPayment.get(order.id()),
                    zone))
        .toList();
  }

  private Map<OrderId, Invoice> latestInvoices(List<LoadedOrder> orders) {
    return walks(RowIds.of(orders, LoadedOrder::id))
        .flatMap(InvoiceReader::documentsOf)
        .filter(each -> each.type() == Invoice.Type.INVOICE)
        .collect(Collectors.toMap(Invoice::orderId, each -> each, (first, later) -> later));
  }

  /**
   * A voided shipment keeps its invoice, because a closed day never changes, but starts no term.
   *
   * @param invoice null if the order was never paid, so that its first shipment has issued its only
   *     invoice
   */
  private OpenInvoice open(
      Order order, List<Shipment> shipments, @Nullable Invoice invoice, ZoneId zone) {
    Instant issuedAt =
        invoice != null
            ? invoice.issuedAt()
            : shipments.isEmpty() ? order.createdAt() : shipments.get(0).createdAt();
    LocalDate day = LocalDate.ofInstant(issuedAt, zone);
    Integer term = order.termDays();
    Shipment first =
        shipments.stream().filter(each -> each.voidedAt() == null).findFirst().orElse(null);
    return new OpenInvoice(
        order,
        invoice == null ? OrderInvoices.keyOf(order.id(), 1) : invoice.key(),
        day,
        term == null || first == null
            ? null
            : LocalDate.ofInstant(first.createdAt(), zone).plusDays(term),
        Math.max(0, ChronoUnit.DAYS.between(day, LocalDate.ofInstant(reader.now(), zone))));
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
