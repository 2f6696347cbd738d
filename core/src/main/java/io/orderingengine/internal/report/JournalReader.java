package io.orderingengine.internal.report;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.report.JournalLine;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.RowIds;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Reads the journal in {@link TimeSlices}. Thread-safe. */
record JournalReader(QueryGateway reader) {

  private static final int MAX_ROWS = 2_000;

  Stream<JournalLine> lines(ReportDays period) {
    return new TimeSlices<>(period, MAX_ROWS, this::find).lines();
  }

  private TimeSlices.Found<JournalLine> find(Instant from, Instant before, int limit) {
    RowIds orders = reader.read(queries -> queries.ordersWithMovements(from, before));
    List<BalanceHistoryRow> entries =
        orders.size() >= limit
            ? List.of()
            : reader.read(queries -> queries.balanceEntriesOfPeriod(from, before, limit));
    return new TimeSlices.Found<>(
        Math.max(orders.size(), entries.size()),
        () -> new JournalSlice(reader, from, before).lines(orders, entries));
  }
}
