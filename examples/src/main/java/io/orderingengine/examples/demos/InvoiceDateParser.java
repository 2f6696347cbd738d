package io.orderingengine.examples.demos;

import io.orderingengine.examples.demos.CsvSheet.Cell;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the dates of an invoice file.
 *
 * @param alternative another order that fits all dates of the file, or null
 */
record InvoiceDateParser(DateOrder order, @Nullable DateOrder alternative) {
  /** Matches a spreadsheet's serial date, which is the number of days since 30 December 1899. */
  private static final Pattern SERIAL = Pattern.compile("([2-6]\\d{4})([.,]\\d+)?");

  private static final LocalDate SERIAL_ZERO = LocalDate.of(1899, 12, 30);
  private static final Pattern SINGLE_DIGIT = Pattern.compile("\\b\\d\\b");

  /**
   * Detects whether the day or the month comes first. If both fit all dates, picks the order that
   * gives the shorter date range.
   *
   * @param wanted the value of the {@code dates} option, or null to detect the order
   * @throws BadOptionException if no order fits, or a year of two digits may come first
   */
  static InvoiceDateParser of(List<Cell> cells, @Nullable String wanted) {
    if (wanted != null) {
      return new InvoiceDateParser(DateOrder.named(wanted), null);
    }
    List<Cell> dates = cells.stream().filter(cell -> DateOrder.matters(cell.text())).toList();
    if (dates.isEmpty()) {
      return new InvoiceDateParser(DateOrder.DAY_FIRST, null);
    }
    List<DateOrder> fitting =
        Stream.of(DateOrder.values())
            .filter(order -> misfit(dates, order) == null)
            .sorted(Comparator.comparingLong(order -> span(dates, order)))
            .toList();
    if (fitting.isEmpty()) {
      throw new BadOptionException(
          "file",
          "mixes two date formats, such as %s and %s. Use one format."
              .formatted(misfit(dates, DateOrder.MONTH_FIRST), misfit(dates, DateOrder.DAY_FIRST)));
    }
    if (mayBeYearFirst(dates, fitting)) {
      throw new BadOptionException(
          "file",
          "is ambiguous: %s may begin with its year. Add -Ddates=year-first, day-first or month-first."
              .formatted(dates.get(0)));
    }
    return new InvoiceDateParser(fitting.get(0), fitting.size() > 1 ? fitting.get(1) : null);
  }

  /**
   * Returns true unless another order gives a shorter range. A tie goes to dates such as 12/1/10
   * 8:26, which spreadsheets write with the month first, and without leading zeros.
   */
  private static boolean mayBeYearFirst(List<Cell> dates, List<DateOrder> fitting) {
    DateOrder best = fitting.get(0);
    boolean isSpreadsheetStyle =
        best == DateOrder.MONTH_FIRST
            && dates.stream().map(Cell::text).anyMatch(SINGLE_DIGIT.asPredicate());
    return !isSpreadsheetStyle
        && fitting.contains(DateOrder.YEAR_FIRST)
        && span(dates, DateOrder.YEAR_FIRST) == span(dates, best);
  }

  private static @Nullable Cell misfit(List<Cell> dates, DateOrder order) {
    return dates.stream()
        .filter(cell -> order.read(cell.text()).isEmpty())
        .findFirst()
        .orElse(null);
  }

  private static long span(List<Cell> dates, DateOrder order) {
    LongSummaryStatistics days =
        dates.stream()
            .mapToLong(cell -> order.read(cell.text()).orElseThrow().toEpochDay())
            .summaryStatistics();
    return days.getMax() - days.getMin();
  }

  /**
   * Parses a date, and ignores any time of day.
   *
   * @throws DateTimeException if the text is not a valid date
   */
  LocalDate parse(String text) {
    Matcher serial = SERIAL.matcher(text);
    if (serial.matches()) {
      return SERIAL_ZERO.plusDays(Long.parseLong(serial.group(1)));
    }
    return order
        .read(text)
        .orElseThrow(() -> new DateTimeException("InvoiceDate is not a date: '" + text + "'"));
  }
}
