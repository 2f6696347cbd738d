package io.orderingengine.contract.support;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WriteOffRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Assertions on the invariants that a store's rows must satisfy whenever no command is running. */
public final class StoreInvariants {
  private static final int CHUNK = 1_000;

  private StoreInvariants() {}

  /**
   * Asserts that the audit finds no inconsistency, that no open work is marked as closed, and that
   * no order event or setting is missing.
   */
  public static void assertHolds(OrderingStore store) {
    OrderingEngine engine = OrderingEngine.builder().manualMaintenance().store(store).build();
    assertThat(engine.audit().drifts()).as("inconsistent rows").isEmpty();
    ClosedMarkInvariant.assertHolds(engine, store);
    assertEvents(store.queries());
  }

  /** Returns all rows of a table. */
  public static <R extends Row> List<R> rows(StoreQueries queries, Table<R> table) {
    List<R> rows = new ArrayList<>();
    long after = 0;
    List<R> chunk;
    do {
      chunk = queries.chunk(table, after, CHUNK);
      rows.addAll(chunk);
      after = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).id();
    } while (chunk.size() == CHUNK);
    return rows;
  }

  /**
   * Asserts that each order has one event per version, up to its current version.
   *
   * <p>There are three exceptions. The oldest events may have been delivered and deleted. An engine
   * with events disabled writes none. An order with provider refunds, write-offs or open payments
   * may have gaps, because the engine can change its pending refunds or its deadline without
   * writing an event. So may a top-up. In stored shops, a change of the metadata may leave a gap.
   */
  private static void assertEvents(StoreQueries queries) {
    List<EventRow> events = rows(queries, Table.EVENTS);
    boolean isDelivered = !queries.chunk(Table.EVENT_BUCKETS, 0, 1).isEmpty();
    Map<Long, List<Long>> versions =
        events.stream()
            .filter(event -> event.version() > 0)
            .collect(groupingBy(EventRow::subjectId, mapping(EventRow::version, toList())));
    Set<Long> owing =
        Stream.of(
                rows(queries, Table.REPAYMENTS).stream().map(RepaymentRow::orderId),
                rows(queries, Table.ORDER_ITEMS).stream()
                    .filter(item -> item.productDetailId() == ProductOptionId.TOP_UP.value())
                    .map(OrderItemRow::orderId),
                rows(queries, Table.WRITE_OFFS).stream().map(WriteOffRow::orderId),
                rows(queries, Table.OPEN_PAYMENTS).stream().map(OpenPaymentRow::orderId))
            .flatMap(ids -> ids)
            .collect(toSet());
    Set<OrderChangeRow.Kind> mayLackEvent =
        Set.of(
            OrderChangeRow.Kind.METADATA_CHANGED,
            OrderChangeRow.Kind.HOLD_PLACED,
            OrderChangeRow.Kind.HOLD_RELEASED);
    Map<Long, Long> quietChanges =
        rows(queries, Table.ORDER_CHANGES).stream()
            .filter(row -> mayLackEvent.contains(row.kind()))
            .collect(groupingBy(OrderChangeRow::orderId, Collectors.counting()));
    for (OrderRow order : events.isEmpty() ? List.<OrderRow>of() : rows(queries, Table.ORDERS)) {
      List<Long> numbered = versions.getOrDefault(order.id(), List.of());
      if (owing.contains(order.id())) {
        assertThat(numbered)
            .doesNotHaveDuplicates()
            .allMatch(version -> version <= order.version());
        continue;
      }
      long gaps = quietChanges.getOrDefault(order.id(), 0L);
      if (gaps > 0) {
        long expected = order.version() - gaps;
        assertThat(numbered)
            .doesNotHaveDuplicates()
            .allMatch(version -> version <= order.version());
        assertThat((long) numbered.size())
            .as("events of order " + order.id())
            .isBetween(isDelivered ? 0 : expected, order.version());
        continue;
      }
      long first = isDelivered ? order.version() - numbered.size() + 1 : 1;
      assertThat(numbered)
          .as("versions in the events of order " + order.id())
          .containsExactlyInAnyOrderElementsOf(
              LongStream.rangeClosed(first, order.version()).boxed().toList());
    }
  }
}
