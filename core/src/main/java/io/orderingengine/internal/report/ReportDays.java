package io.orderingengine.internal.report;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.support.Require;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * The days of a report.
 *
 * @param bounds the start of each day, followed by the end of the last day
 */
record ReportDays(List<LocalDate> dates, List<Instant> bounds) {
  /** Returns the days from {@code first} to {@code last}, inclusive, and checks the arguments. */
  static ReportDays of(LocalDate first, LocalDate last, ZoneId zone) {
    long days = ChronoUnit.DAYS.between(storable("first", first), storable("last", last)) + 1;
    if (days < 1 || days > PeriodTotals.MAX_DAYS) {
      throw new InvalidArgumentException(
          "last",
          last,
          "must end a period of 1 to %s days from %s, but was %s"
              .formatted(PeriodTotals.MAX_DAYS, first, last));
    }
    Require.present("zone", zone);
    return new ReportDays(
        first.datesUntil(last.plusDays(1)).toList(),
        first
            .datesUntil(last.plusDays(2))
            .map(date -> storable(date.atStartOfDay(zone).toInstant()))
            .toList());
  }

  private static LocalDate storable(String field, LocalDate date) {
    if (Require.present(field, date).getYear() < 1970 || date.getYear() > 9999) {
      throw new InvalidArgumentException(
          field, date, "must be in the years 1970 to 9999, but was " + date);
    }
    return date;
  }

  private static Instant storable(Instant time) {
    return time.isBefore(Instant.EPOCH)
        ? Instant.EPOCH
        : time.isAfter(Require.LAST) ? Require.LAST : time;
  }

  Instant start() {
    return bounds.get(0);
  }

  Instant end() {
    return bounds.get(dates.size());
  }

  /**
   * Returns the index of the day that contains {@code time}. The index is out of range if the time
   * is outside the period.
   */
  int indexOf(Instant time) {
    int found = Collections.binarySearch(bounds, time);
    int day = found < 0 ? -found - 2 : found;
    while (day + 1 < bounds.size() && bounds.get(day + 1).equals(time)) {
      day++; // a time zone may skip a whole day
    }
    return day;
  }

  boolean includes(Instant time) {
    return !time.isBefore(start()) && time.isBefore(end());
  }
}
