package io.orderingengine.examples.demos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates a small, deterministic CSV file of sample invoices. */
final class GeneratedInvoices {
  private static final LocalDate FIRST_DAY = LocalDate.of(2024, 3, 1);

  private GeneratedInvoices() {}

  static Path write() {
    List<String> lines = new ArrayList<>();
    lines.add("InvoiceNo,StockCode,Quantity,InvoiceDate,UnitPrice,CustomerID");
    var random = new SplittableRandom(42);
    for (int i = 0; i < 600; i++) {
      String date = FIRST_DAY.plusDays(i / 20) + " 12:00:00";
      String customer = i % 5 == 0 ? "" : String.valueOf(1_000 + random.nextInt(100));
      int stockCode = 0;
      int units = 0;
      for (int count = 1 + random.nextInt(6); count > 0; count--) {
        stockCode = random.nextInt(50);
        units = 1 + random.nextInt(12);
        lines.add(line(i, stockCode, units, date, customer));
      }
      if (i % 10 == 1) {
        lines.add("C" + line(i, stockCode, -units, date, customer));
      }
    }
    lines.add("600,7,1,n/a,7.95,1007");
    lines.add("601,7,1,2024-04-01,0,1007");
    try {
      Path file = Path.of("target", "invoices.csv").toAbsolutePath();
      Files.createDirectories(file.getParent());
      return Files.write(file, lines);
    } catch (IOException full) {
      throw new UncheckedIOException(full);
    }
  }

  private static String line(int invoice, int stockCode, int units, String date, String customer) {
    return "%d,%d,%d,%s,%d.95,%s".formatted(invoice, stockCode, units, date, stockCode, customer);
  }
}
