package io.orderingengine.internal.report;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads a report's lines in slices of time. The first slice is a day long. Slices grow while they
 * have few rows, and shrink until they have fewer than {@code maxRows}, so only the lines of a
 * single instant can exceed that number. Thread-safe.
 */
record TimeSlices<T>(ReportDays period, int maxRows, Source<T> source) {
  private static final long FIRST_MICROS = TimeUnit.DAYS.toMicros(1);
  private static final long MAX_MICROS = TimeUnit.DAYS.toMicros(16);
  private static final int MAX_GROWTH = 4;

  interface Source<T> {
    /** Finds the rows of a slice. It may stop at {@code limit} rows. */
    Found<T> find(Instant from, Instant before, int limit);
  }

  /**
   * The rows of a slice.
   *
   * @param lines derives the lines, oldest first; called only if there are fewer rows than the
   *     limit
   */
  record Found<T>(int rows, Supplier<List<T>> lines) {}

  /**
   * The lines before a time.
   *
   * @param nextMicros the length to try for the next slice
   */
  private record Slice<T>(List<T> lines, Instant before, long nextMicros) {}

  Stream<T> lines() {
    return Stream.iterate(
            Optional.of(new Slice<T>(List.of(), period.start(), FIRST_MICROS)),
            Optional::isPresent,
            slice -> slice.flatMap(this::next))
        .flatMap(slice -> slice.orElseThrow().lines().stream());
  }

  private Optional<Slice<T>> next(Slice<T> slice) {
    return slice.before().isBefore(period.end())
        ? Optional.of(read(slice.before(), slice.nextMicros()))
        : Optional.empty();
  }

  private Slice<T> read(Instant from, long maxMicros) {
    long micros = Math.min(maxMicros, ChronoUnit.MICROS.between(from, period.end()));
    Instant before = from.plus(micros, ChronoUnit.MICROS);
    int limit = micros <= 1 ? Integer.MAX_VALUE : maxRows;
    Found<T> found = source.find(from, before, limit);
    long forHalf = micros * (maxRows / 2) / Math.max(1, found.rows());
    long nextMicros = Math.max(1, Math.min(forHalf, Math.min(micros * MAX_GROWTH, MAX_MICROS)));
    return found.rows() >= limit
        ? read(from, nextMicros)
        : new Slice<>(found.lines().get(), before, nextMicros);
  }
}
