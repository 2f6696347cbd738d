package io.orderingengine.spring.console.internal.report;

import io.orderingengine.report.PeriodTotals;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The date range of a report. Both ends are inclusive. */
public record ReportPeriod(LocalDate first, LocalDate last) {
  private static final int DEFAULT_DAYS = 30;

  /** Parses the period from the request parameters. Defaults to the 30 days that end today. */
  static ReportPeriod of(PageContext context, LocalDate today) {
    LocalDate last = date(context, "last", today);
    LocalDate first = date(context, "first", last.minusDays(DEFAULT_DAYS - 1));
    if (first.isAfter(last) || ChronoUnit.DAYS.between(first, last) >= PeriodTotals.MAX_DAYS) {
      throw invalid(context);
    }
    return new ReportPeriod(first, last);
  }

  private static LocalDate date(PageContext context, String name, LocalDate defaultValue) {
    String given = context.parameter(name);
    return given.isEmpty() ? defaultValue : date(given).orElseThrow(() -> invalid(context));
  }

  /** Parses a date as a browser's date field sends it. */
  public static Optional<LocalDate> date(String text) {
    try {
      return Optional.of(text)
          .filter(given -> given.length() <= "2026-03-31".length())
          .map(LocalDate::parse);
    } catch (DateTimeParseException unreadable) {
      return Optional.empty();
    }
  }

  private static InvalidInputException invalid(PageContext context) {
    return new InvalidInputException(
        context.translate(Message.INVALID_PERIOD, PeriodTotals.MAX_DAYS));
  }

  public Map<String, String> parameters() {
    return new TreeMap<>(Map.of("first", first.toString(), "last", last.toString()));
  }
}
