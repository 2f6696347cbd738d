package io.orderingengine.examples.demos;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("everything")
final class InvoiceReplayTest {
  private static final String HEADER =
      "\uFEFFInvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country";
  private static final List<String> SALES =
      List.of(
          "1,A,\"MUG, RED\",2,1/12/2010,1.50,7,France",
          "1,B,PEN,1,12/1/2010 8:26,0.85,7,France",
          "2,A,MUG,3,2010-12-02 08:26:00,1.50,,France");

  @TempDir private Path folder;

  @Test
  void sampleFileIsGeneratedIfNoFileIsGiven() throws Exception {
    DemoRun run = DemoRun.of(InvoiceReplay::run, "store=memory");

    assertThat(run.exitCode()).isZero();
    assertThat(run.lines())
        .startsWith("No -Dfile=PATH is given, so this replays a small generated file.")
        .anyMatch(line -> line.matches("refunded +60 .*"));
  }

  @Test
  void reportClassifiesEachLineAsSoldRefundedOrSkipped() throws Exception {
    Path file =
        file(
            "C3,A,MUG,-1,3/12/2010,1.50,7,France",
            "C4,A,MUG,-2,3/12/2010,1.50,7,France",
            "C5,A,MUG,-1,3/12/2010,1.50,,France",
            "6,A,MUG,1,3/12/2010,0,7,France",
            "7,A,MUG,1,3/12/2010,0.001,7,France",
            "8,A,MUG,-1,3/12/2010,1.50,7,France",
            "9,A,MUG,one,3/12/2010,1.50,7,France");

    DemoRun run = DemoRun.of(InvoiceReplay::run, "file=" + file, "store=memory");

    assertThat(run.exitCode()).isZero();
    assertThat(run.lines().stream().map(line -> line.replaceAll(" +", " ")))
        .containsSubsequence(
            "sold 3 6 8.35",
            "refunded 1 -1 -1.50",
            "ignored: returned, but never sold 2 -3 -4.50",
            "ignored: price has over two decimals 1 1 0.00",
            "ignored: no price 1 1 0.00",
            "ignored: invalid quantity 1 -1 -1.50",
            "ignored: invalid number or date 1 0 0.00",
            "in the file 10 3 0.85",
            "- row 11: Quantity is not a number: 'one'",
            "- row 6: returned, but never sold",
            "- row 9: price has over two decimals",
            "OK: the audit is clean, and the store matches the file: 8.35 sold, 1.50 refunded.",
            "These totals leave out the ignored lines: 6 of 10.");
  }

  @Test
  void verificationDetectsLostOrder() throws Exception {
    DemoRun run = replay(BuggyDemoStore.losing(Table.ORDERS, InMemoryStore.create()));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.lines())
        .contains("FAILED. Problems found: 1", "- sold: 8.35 in the file, but 4.50 in the store");
  }

  @Test
  void verificationDetectsOverselling() throws Exception {
    DemoRun run = replay(BuggyDemoStore.overselling(InMemoryStore.create()));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.lines()).anyMatch(line -> line.matches("- stock of option \\d+ is .*"));
  }

  @Test
  void missingOrMalformedFileIsReportedAsBadOption() throws Exception {
    Path file = Files.writeString(folder.resolve("other.csv"), "Name,Price\nMUG,1.50\n");

    assertThat(DemoRun.of(InvoiceReplay::run, "file=" + file))
        .isEqualTo(
            new DemoRun(
                2,
                List.of(
                    "Option file must have the columns InvoiceNo, StockCode, Quantity,"
                        + " InvoiceDate, UnitPrice, CustomerID.")));
    assertThat(DemoRun.of(InvoiceReplay::run, "file=none.csv").lines())
        .singleElement()
        .asString()
        .startsWith("Option file cannot be read: ");
  }

  @Test
  void verificationPassesWithCorrectStore() throws Exception {
    assertThat(replay(InMemoryStore.create()).exitCode()).isZero();
  }

  private DemoRun replay(OrderingStore store) throws Exception {
    InvoiceFile file = InvoiceFile.read(file(), null);
    return DemoRun.of(
        (options, out) -> new InvoiceReplay(file, 1, out).run(new InMemoryDemoStorage(store)));
  }

  /** Writes an invoice file with the standard sales, followed by the given lines. */
  private Path file(String... more) throws Exception {
    String lines = String.join("\r\n", SALES) + "\r\n" + String.join("\r\n", more);
    return Files.writeString(folder.resolve("invoices.csv"), HEADER + "\r\n" + lines);
  }
}
