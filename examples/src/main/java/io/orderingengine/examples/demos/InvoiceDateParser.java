package io.orderingengine.examples.demos;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the dates of an invoice file. Supports year-first dates, month names and a trailing time.
 *
 * @param dayFirst whether 1/12/2010 means 1 December
 * @param isCertain false if {@code dayFirst} is a guess, because the file has no unambiguous date
 *     such as 13/12/2010
 */
record InvoiceDateParser(boolean dayFirst, boolean isCertain) {
  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{1,4})[-/. ]+(\\d{1,2}|\\p{L}{3,9})[-/., ]+(\\d{1,4})\\.?"
              + "([T, ]+\\d{1,2}:\\d{2}(:\\d{2}(\\.\\d+)?)?( ?[AaPp]\\.?[Mm]\\.?)?(Z|[+-][\\d:]+)?)?");

  /** Matches a spreadsheet's serial date, which is the number of days since 30 December 1899. */
  private static final Pattern SERIAL = Pattern.compile("([2-6]\\d{4})([.,]\\d+)?");

  private static final LocalDate SERIAL_ZERO = LocalDate.of(1899, 12, 30);
  private static final int MONTHS = 12;

  /**
   * Detects whether the day or the month comes first. If all dates are ambiguous, picks the format
   * that gives the shorter date range.
   *
   * @param wanted the value of the {@code dates} option, or null to detect the format
   */
  static InvoiceDateParser of(List<String> dates, @Nullable String wanted) {
    if (wanted != null) {
      if (!List.of("day-first", "month-first").contains(wanted)) {
        throw new BadOptionException(
            "dates", "must be day-first or month-first, but is '" + wanted + "'.");
      }
      return new InvoiceDateParser(wanted.equals("day-first"), true);
    }
    String day = first(dates, 1);
    String month = first(dates, 2);
    if (day != null && month != null) {
      throw new BadOptionException(
          "file",
          "mixes two date formats, such as %s and %s. Use one format.".formatted(day, month));
    }
    return day != null || month != null || !hasAmbiguousDates(dates)
        ? new InvoiceDateParser(day != null, true)
        : new InvoiceDateParser(span(dates, true) < span(dates, false), false);
  }

  private static boolean hasAmbiguousDates(List<String> dates) {
    return dates.stream().map(DATE::matcher).anyMatch(date -> date.matches() && isAmbiguous(date));
  }

  /**
   * Returns whether day and month could be swapped, because the date has neither a leading year nor
   * a month name.
   */
  private static boolean isAmbiguous(Matcher date) {
    return date.group(1).length() < 3 && Character.isDigit(date.group(2).charAt(0));
  }

  /**
   * Returns the first date in which the given regex group is greater than 12, and so cannot be a
   * month. Returns null if there is no such date.
   */
  private static @Nullable String first(List<String> dates, int group) {
    for (String each : dates) {
      Matcher date = DATE.matcher(each);
      if (date.matches() && isAmbiguous(date) && Integer.parseInt(date.group(group)) > MONTHS) {
        return each;
      }
    }
    return null;
  }

  private static long span(List<String> dates, boolean dayFirst) {
    var style = new InvoiceDateParser(dayFirst, false);
    long[] days =
        dates.stream()
            .map(DATE::matcher)
            .filter(date -> date.matches() && isAmbiguous(date))
            .mapToLong(date -> style.date(date).toEpochDay())
            .toArray();
    return days.length == 0
        ? 0
        : LongStream.of(days).max().getAsLong() - LongStream.of(days).min().getAsLong();
  }

  /**
   * Parses a date, and ignores any time of day.
   *
   * @throws DateTimeException if the text is not a valid date
   */
  LocalDate parse(String text) {
    Matcher serial = SERIAL.matcher(text);
    if (serial.matches()) {
      return SERIAL_ZERO.plus(Long.parseLong(serial.group(1)), ChronoUnit.DAYS);
    }
    Matcher date = DATE.matcher(text);
    if (!date.matches()) {
      throw new DateTimeException("InvoiceDate is not a date: '" + text + "'");
    }
    return date(date);
  }

  private LocalDate date(Matcher date) {
    int first = Integer.parseInt(date.group(1));
    int last = Integer.parseInt(date.group(3));
    if (!Character.isDigit(date.group(2).charAt(0))) {
      return LocalDate.of(year(last), month(date.group(2)), first);
    }
    int middle = Integer.parseInt(date.group(2));
    if (date.group(1).length() > 2) {
      return LocalDate.of(first, middle, last);
    }
    return dayFirst
        ? LocalDate.of(year(last), middle, first)
        : LocalDate.of(year(last), first, middle);
  }

  private static int year(int year) {
    return year < 100 ? 2000 + year : year;
  }

  private static int month(String name) {
    for (Month month : Month.values()) {
      if (month.name().startsWith(name.toUpperCase(Locale.ROOT))) {
        return month.getValue();
      }
    }
    throw new DateTimeException("InvoiceDate has an unknown month: '" + name + "'");
  }
}
