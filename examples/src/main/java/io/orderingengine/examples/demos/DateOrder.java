package io.orderingengine.examples.demos;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The order of the parts of a date such as 01/02/03. A leading year of four digits and a month's
 * name take precedence, and a trailing time is ignored.
 */
enum DateOrder {
  MONTH_FIRST,
  DAY_FIRST,
  YEAR_FIRST;

  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{1,4})[-/. ]+(\\d{1,2}|\\p{L}{3,9})[-/., ]+(\\d{1,4})\\.?"
              + "([T, ]+\\d{1,2}:\\d{2}(:\\d{2}(\\.\\d+)?)?( ?[AaPp]\\.?[Mm]\\.?)?(Z|[+-][\\d:]+)?)?");

  /** Years of two digits are from 1970 to 2069. */
  private static final int FIRST_YEAR = 1970;

  static DateOrder named(String option) {
    return Stream.of(values())
        .filter(order -> order.toString().equals(option))
        .findAny()
        .orElseThrow(
            () ->
                new BadOptionException(
                    "dates",
                    "must be day-first, month-first or year-first, but is '" + option + "'."));
  }

  /** Returns whether the text is a date of three numbers that has no leading four-digit year. */
  static boolean matters(String text) {
    Matcher date = DATE.matcher(text);
    return date.matches()
        && date.group(1).length() <= 2
        && !hasMonthName(date)
        && Stream.of(values()).anyMatch(order -> order.read(text).isPresent());
  }

  /** Returns empty if the text is not a valid date in this order. */
  Optional<LocalDate> read(String text) {
    Matcher date = DATE.matcher(text);
    try {
      return date.matches() ? Optional.of(date(date)) : Optional.empty();
    } catch (DateTimeException invalid) {
      return Optional.empty();
    }
  }

  private LocalDate date(Matcher date) {
    String first = date.group(1);
    String middle = date.group(2);
    String last = date.group(3);
    if (first.length() > 2 || this == YEAR_FIRST) {
      return date(first, middle, last);
    }
    return this == MONTH_FIRST && !hasMonthName(date)
        ? date(last, first, middle)
        : date(last, middle, first);
  }

  private static LocalDate date(String year, String month, String day) {
    return LocalDate.of(year(year), month(month), Integer.parseInt(day));
  }

  private static boolean hasMonthName(Matcher date) {
    return !Character.isDigit(date.group(2).charAt(0));
  }

  private static int year(String digits) {
    int year = Integer.parseInt(digits);
    return switch (digits.length()) {
      case 2 -> FIRST_YEAR + Math.floorMod(year - FIRST_YEAR, 100);
      case 4 -> year;
      default -> throw new DateTimeException("not a year");
    };
  }

  private static Month month(String text) {
    if (Character.isDigit(text.charAt(0))) {
      return Month.of(Integer.parseInt(text));
    }
    return Stream.of(Month.values())
        .filter(month -> month.name().startsWith(text.toUpperCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() -> new DateTimeException("not a month"));
  }

  /** Returns the value of the {@code dates} option. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
