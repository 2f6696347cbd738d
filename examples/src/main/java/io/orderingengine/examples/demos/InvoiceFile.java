package io.orderingengine.examples.demos;

import io.orderingengine.examples.demos.CsvSheet.Field;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * A parsed CSV file with the columns of the UCI Online Retail data sets.
 *
 * @param unreadable an error message for each line whose number or date could not be parsed
 * @param dateWarning a warning if the order of day and month had to be guessed, or null
 */
record InvoiceFile(List<InvoiceLine> lines, List<String> unreadable, @Nullable String dateWarning) {
  private static final int SHOWN = 5;

  /**
   * Reads and parses a file.
   *
   * @param dates {@code day-first}, {@code month-first}, or null to detect the order
   * @throws BadOptionException if fewer than 90% of the lines can be parsed
   */
  static InvoiceFile read(Path path, @Nullable String dates) {
    try {
      InvoiceFile file = of(CsvSheet.of(TextFileReader.read(path)), dates);
      file.requireMostlyReadable();
      return file;
    } catch (IOException | UncheckedIOException broken) {
      throw new BadOptionException("file", "cannot be read: " + broken);
    }
  }

  private static InvoiceFile of(CsvSheet sheet, @Nullable String wanted) {
    List<String> numbers =
        Stream.concat(sheet.values(Field.PRICE).stream(), sheet.values(Field.QUANTITY).stream())
            .toList();
    InvoiceNumberParser style = InvoiceNumberParser.of(numbers);
    InvoiceDateParser dates = InvoiceDateParser.of(sheet.values(Field.DATE), wanted);
    List<InvoiceLine> lines = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    for (CSVRecord row : sheet.rows()) {
      // Skips blank rows and the totals at the bottom.
      if (sheet.get(row, Field.STOCK_CODE).isEmpty() && sheet.get(row, Field.DATE).isEmpty()) {
        continue;
      }
      try {
        lines.add(InvoiceLine.of(row, sheet, style, dates));
      } catch (ArithmeticException | IllegalArgumentException | DateTimeException no) {
        unreadable.add("row " + row.getRecordNumber() + ": " + no.getMessage());
      }
    }
    return new InvoiceFile(lines, unreadable, dates.isCertain() ? null : dateWarning(lines, dates));
  }

  private static @Nullable String dateWarning(List<InvoiceLine> lines, InvoiceDateParser dates) {
    return lines.isEmpty()
        ? null
        : "The first date is read as %s; with -Ddates=%s, day and month are swapped."
            .formatted(lines.get(0).date(), dates.dayFirst() ? "month-first" : "day-first");
  }

  private void requireMostlyReadable() {
    if (lines.isEmpty() || lines.size() < 9 * unreadable.size()) {
      String result = "has %,d lines, of which %,d can be read.".formatted(size(), lines.size());
      throw new BadOptionException(
          "file",
          Stream.concat(Stream.of(result), reasons().stream()).collect(Collectors.joining("\n")));
    }
  }

  /** Returns the error messages of the first few unreadable lines. */
  List<String> reasons() {
    return unreadable.stream().limit(SHOWN).map(reason -> "- " + reason).toList();
  }

  int size() {
    return lines.size() + unreadable.size();
  }
}
