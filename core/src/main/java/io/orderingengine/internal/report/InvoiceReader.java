package io.orderingengine.internal.report;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.OrderBatches;
import io.orderingengine.internal.order.history.MoneyWalk;
import io.orderingengine.internal.order.history.OrderHistories;
import io.orderingengine.internal.order.history.OrderTaxes;
import io.orderingengine.internal.order.mapper.CorrectionRows;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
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

  /** A slice keeps only the documents of its orders, which are small. */
  private static final int MAX_ORDERS = 20_000;

  /** An order's documents of one instant stay in their sequence. */
  private static final Comparator<Invoice> OLDEST_FIRST =
      Comparator.comparing(Invoice::issuedAt).thenComparing(each -> each.orderId().value());

  private static final OrderSelection WITH_SHIPMENTS =
      OrderSelection.of(OrderParts.of(OrderPart.SHIPMENTS));

  /**
   * The documents of an order that was paid once, and still is, need only its money and parcels.
   */
  private static final OrderSelection FOR_DOCUMENTS =
      OrderSelection.of(
              OrderParts.NONE,
              rows ->
                  rows.order().status() == OrderStatus.PAID && !CorrectionRows.mayBeReopened(rows)
                      ? OrderParts.NONE
                      : OrderHistories.WHOLE.parts().apply(rows))
          .and(OrderSelection.of(OrderTaxes.PARTS.and(OrderPart.SHIPMENTS)));

  Stream<Invoice> of(ReportDays period) {
    return new TimeSlices<>(period, MAX_ORDERS, this::find).lines();
  }

  private TimeSlices.Found<Invoice> find(Instant from, Instant before, int limit) {
    RowIds moved = reader.read(queries -> queries.ordersWithMovements(from, before));
    RowIds orders =
        moved.size() >= limit
            ? moved
            : moved.and(reader.read(queries -> queries.ordersWithUnpaidShipments(from, before)));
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
        OrderBatches.read(
                RowIds.of(orders, order -> order.id().value()),
                reader,
                (ids, queries) -> OrderLoader.load(ids, WITH_SHIPMENTS, queries))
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
    return OrderBatches.read(
        orders, reader, (ids, queries) -> MoneyWalk.read(ids, FOR_DOCUMENTS, queries));
  }

  private static Stream<Invoice> documentsOf(MoneyWalk walk) {
    return walk.derive(() -> new OrderInvoices(walk).all()).stream();
  }
}
