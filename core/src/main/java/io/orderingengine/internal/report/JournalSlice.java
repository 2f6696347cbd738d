package io.orderingengine.internal.report;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.OrderBatches;
import io.orderingengine.internal.order.history.MoneyWalk;
import io.orderingengine.internal.order.history.OrderTaxes;
import io.orderingengine.report.JournalLine;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Derives the journal's lines from {@code from}, inclusive, to {@code before}. */
record JournalSlice(QueryGateway reader, Instant from, Instant before) {
  /** Lines of one instant stay in the sequence of their orders' histories. */
  private static final Comparator<JournalLine> OLDEST_FIRST =
      Comparator.comparing(JournalLine::time);

  /**
   * Returns the lines, oldest first.
   *
   * @param moved the result of {@link StoreQueries#ordersWithMovements}
   * @param entries all balance entries of the slice
   */
  List<JournalLine> lines(RowIds moved, List<BalanceHistoryRow> entries) {
    Map<Long, Long> creditOrders = ordersOfCredits(entries);
    List<BalanceHistoryRow> withoutOrder = new ArrayList<>();
    Map<Long, List<BalanceHistoryRow>> byOrder = new HashMap<>();
    for (BalanceHistoryRow entry : entries) {
      Long order = entry.orderId() == null ? creditOrders.get(entry.id()) : entry.orderId();
      (order == null ? withoutOrder : byOrder.computeIfAbsent(order, id -> new ArrayList<>()))
          .add(entry);
    }
    RowIds orders =
        moved
            .and(RowIds.of(byOrder.keySet(), Long::longValue))
            .and(reader.read(queries -> queries.writtenOffOrders(from, before)));
    List<JournalLine> ofOrders = new ArrayList<>();
    for (RowIds batch : OrderBatches.of(orders, reader)) {
      for (MoneyWalk walk :
          reader.read(queries -> MoneyWalk.readWhole(batch, OrderTaxes.PARTS, queries))) {
        List<BalanceHistoryRow> own =
            Objects.requireNonNullElse(byOrder.remove(walk.order().id()), List.of());
        ofOrders.addAll(walk.derive(() -> new OrderMovements(walk).lines(own)));
      }
    }
    byOrder.values().forEach(withoutOrder::addAll); // their orders do not exist, as after an import
    return Stream.concat(linesOf(withoutOrder), ofOrders.stream().filter(this::includes))
        .sorted(OLDEST_FIRST)
        .toList();
  }

  private boolean includes(JournalLine line) {
    return !line.time().isBefore(from) && line.time().isBefore(before);
  }

  /** Returns the order of each entry that is store credit, by the entry's id. */
  private Map<Long, Long> ordersOfCredits(List<BalanceHistoryRow> entries) {
    Map<Long, Long> orders = new HashMap<>();
    RowIds ids = RowIds.of(entries.stream().filter(row -> row.orderId() == null).toList(), Row::id);
    for (RowIds batch : ids.chunks().toList()) {
      reader
          .read(queries -> queries.findByKeys(Table.STORE_CREDITS, batch))
          .forEach(credit -> orders.put(credit.balanceHistoryId(), credit.orderId()));
    }
    return orders;
  }

  private static Stream<JournalLine> linesOf(List<BalanceHistoryRow> entries) {
    return entries.stream()
        .filter(row -> row.amount() != 0)
        .sorted(Comparator.comparingLong(Row::id))
        .map(JournalSlice::line);
  }

  private static JournalLine line(BalanceHistoryRow entry) {
    var line =
        new JournalDraft(
            entry.createdAt(), JournalTypes.of(entry, /* isTopUp= */ false), entry.reason());
    line.balances = Money.of(entry.amount());
    if (entry.transactionType() == BalanceEntryType.TOP_UP
        || entry.transactionType() == BalanceEntryType.WITHDRAWAL) {
      line.topUps = line.balances;
    }
    return line.finish(/* order= */ null, UserId.of(entry.balanceId()));
  }
}
