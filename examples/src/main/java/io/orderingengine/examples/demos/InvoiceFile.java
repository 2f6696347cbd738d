package io.orderingengine.examples.demos;

import io.orderingengine.examples.demos.CsvSheet.Field;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * A parsed CSV file with the columns of the UCI Online Retail data sets.
 *
 * @param unreadable an error message for each line that could not be parsed
 * @param dateWarning a warning if the order of day, month and year had to be guessed, or null
 */
record InvoiceFile(List<InvoiceLine> lines, List<String> unreadable, @Nullable String dateWarning) {
  private static final int SHOWN = 5;

  /**
   * Reads and parses a file.
   *
   * @param dates {@code day-first}, {@code month-first}, {@code year-first}, or null to detect the
   *     order
   * @throws BadOptionException if the file is ambiguous, or fewer than 90% of its lines can be
   *     parsed
   */
  static InvoiceFile read(Path path, @Nullable String dates) {
    try {
      InvoiceFile file = of(CsvSheet.read(path), dates);
      file.requireMostlyReadable();
      return file;
    } catch (IOException | UncheckedIOException broken) {
      throw new BadOptionException("file", "cannot be read: " + broken);
    }
  }

  private static InvoiceFile of(CsvSheet sheet, @Nullable String wanted) {
    InvoiceNumberParser style = InvoiceNumberParser.of(sheet.cells(Field.PRICE, Field.QUANTITY));
    InvoiceDateParser dates = InvoiceDateParser.of(sheet.cells(Field.DATE), wanted);
    List<InvoiceLine> lines = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    for (CSVRecord row : sheet.rows()) {
      if (!sheet.isLine(row)) {
        continue;
      }
      try {
        lines.add(InvoiceLine.of(row, sheet, style, dates));
      } catch (IllegalArgumentException | DateTimeException no) {
        unreadable.add("row " + row.getRecordNumber() + ": " + no.getMessage());
      }
    }
    return new InvoiceFile(lines, unreadable, dateWarning(lines, dates));
  }

  private static @Nullable String dateWarning(List<InvoiceLine> lines, InvoiceDateParser dates) {
    return lines.isEmpty() || dates.alternative() == null
        ? null
        : "The first date is read as %s; -Ddates=%s reads the dates in another order."
            .formatted(lines.get(0).date(), dates.alternative());
  }

  private void requireMostlyReadable() {
    if (lines.isEmpty() || lines.size() < 9 * unreadable.size()) {
      throw rejection("of which %,d can be read.".formatted(lines.size()), unreadable);
    }
    List<String> fractions =
        lines.stream()
            .filter(InvoiceLine::hasFractionOfPenny)
            .map(line -> "row " + line.number() + ": " + line.skipReason())
            .toList();
    if (size() < 10 * fractions.size()) {
      throw rejection(
          "of which %,d need a price in whole pence.".formatted(fractions.size()), fractions);
    }
  }

  private BadOptionException rejection(String summary, List<String> reasons) {
    return new BadOptionException(
        "file",
        "has %,d lines, %s".formatted(size(), summary) + "\n" + String.join("\n", first(reasons)));
  }

  /** Returns the error messages of the first few unreadable lines. */
  List<String> reasons() {
    return first(unreadable);
  }

  private static List<String> first(List<String> reasons) {
    return reasons.stream().limit(SHOWN).map(reason -> "- " + reason).toList();
  }

  int size() {
    return lines.size() + unreadable.size();
  }
}
