package io.orderingengine.internal.report;

import io.orderingengine.internal.gateway.QueryGateway;
import io.orderingengine.report.JournalLine;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.RowIds;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reads the journal in slices of time. A slice is at most a day long, and shrinks until it has few
 * enough rows, so only the movements of a single instant can exceed that number. Thread-safe.
 */
public record JournalReader(QueryGateway reader, Instant end) {
  private static final int MAX_ROWS = 2_000;
  private static final long MAX_MICROS = TimeUnit.DAYS.toMicros(1);
  private static final int MAX_GROWTH = 4;

  /**
   * The lines before a time.
   *
   * @param nextMicros the length to try for the next slice
   */
  private record Slice(List<JournalLine> lines, Instant before, long nextMicros) {}

  public Stream<JournalLine> linesFrom(Instant start) {
    return Stream.iterate(
            Optional.of(new Slice(List.of(), start, MAX_MICROS)),
            Optional::isPresent,
            slice -> slice.flatMap(this::next))
        .flatMap(slice -> slice.orElseThrow().lines().stream());
  }

  private Optional<Slice> next(Slice slice) {
    return slice.before().isBefore(end)
        ? Optional.of(read(slice.before(), slice.nextMicros()))
        : Optional.empty();
  }

  private Slice read(Instant from, long maxMicros) {
    long micros = Math.min(maxMicros, ChronoUnit.MICROS.between(from, end));
    Instant before = from.plus(micros, ChronoUnit.MICROS);
    int limit = micros <= 1 ? Integer.MAX_VALUE : MAX_ROWS;
    RowIds orders = reader.read(queries -> queries.ordersWithMovements(from, before));
    List<BalanceHistoryRow> entries =
        orders.size() >= limit
            ? List.of()
            : reader.read(queries -> queries.balanceEntriesOfPeriod(from, before, limit));
    int rows = Math.max(orders.size(), entries.size());
    long forHalf = micros * (MAX_ROWS / 2) / Math.max(1, rows);
    long nextMicros = Math.max(1, Math.min(forHalf, Math.min(micros * MAX_GROWTH, MAX_MICROS)));
    return rows >= limit
        ? read(from, nextMicros)
        : new Slice(
            new JournalSlice(reader, from, before).lines(orders, entries), before, nextMicros);
  }
}
