package io.orderingengine.internal.report;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.OrderBatches;
import io.orderingengine.internal.order.mapper.LedgerConverter;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderConverter;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.report.OrderPayments;
import io.orderingengine.spi.RowIds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the payment events of a period. Thread-safe. */
record PaymentEventReader(QueryGateway reader, ReportDays period) {
  private static final OrderSelection PARTS =
      StoredOrder.SELECTION
          .and(OrderParts.LEDGER.and(OrderPart.CHANGES))
          .expecting(OrderParts.LEDGER.and(OrderPart.CHANGES));

  Stream<OrderPayments> highestIdFirst() {
    RowIds orders =
        reader.read(queries -> queries.ordersWithMovements(period.start(), period.end()));
    List<RowIds> batches = new ArrayList<>(OrderBatches.of(orders, reader));
    Collections.reverse(batches);
    return batches.stream().flatMap(this::eventsOf);
  }

  private Stream<OrderPayments> eventsOf(RowIds batch) {
    return reader.read(queries -> OrderLoader.loadAll(batch, PARTS, queries)).stream()
        .sorted(Comparator.comparingLong(LoadedOrder::id).reversed())
        .flatMap(order -> order.derive(() -> eventsOf(order)).stream());
  }

  private Optional<OrderPayments> eventsOf(LoadedOrder order) {
    List<RecordedPaymentEvent> events =
        LedgerConverter.movements(order).stream()
            .filter(each -> period.includes(each.recordedAt()))
            .toList();
    return events.isEmpty()
        ? Optional.empty()
        : Optional.of(new OrderPayments(OrderConverter.order(StoredOrder.of(order)), events));
  }
}
