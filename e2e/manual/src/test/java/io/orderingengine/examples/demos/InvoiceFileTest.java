package io.orderingengine.examples.demos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests parsing of invoice files in the formats that spreadsheets produce. */
final class InvoiceFileTest {
  private static final String CLEAN =
      """
      InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country
      536365,85123A,CAFÉ SIGN,1200,2010-12-13 08:26:00,2.55,17850,France
      C536379,85123A,CAFÉ SIGN,-6,2010-12-14 09:41:00,2.55,17850,France
      536380,22961,JAM JAR,2,2010-12-14 09:42:00,1.45,,France
      """;

  @TempDir private Path folder;

  private InvoiceFile read(String text, Charset encoding, String dates) throws Exception {
    Path file = Files.write(folder.resolve("invoices.csv"), text.getBytes(encoding));
    return InvoiceFile.read(file, dates);
  }

  /** Returns the parsed values of each line, without the row numbers. */
  private static List<List<Object>> parsedValues(InvoiceFile file) {
    return file.lines().stream()
        .map(
            line ->
                List.<Object>of(
                    line.invoice(),
                    line.stockCode(),
                    line.units(),
                    line.date(),
                    line.price().stripTrailingZeros(),
                    line.customer()))
        .toList();
  }

  static Stream<Map.Entry<String, UnaryOperator<String>>> savedByPeople() {
    return Map.<String, UnaryOperator<String>>ofEntries(
        Map.entry("semicolons, decimal commas", t -> t.replace(',', ';').replace('.', ',')),
        Map.entry("tabs", t -> t.replace(',', '\t')),
        Map.entry("sep=", t -> "sep=|\r\n" + t.replace(',', '|')),
        Map.entry("other names", t -> t.replace("No,", ",").replace("UnitP", "P")),
        Map.entry("other case", t -> t.replace("CustomerID", "customer id")),
        Map.entry("a title above", t -> "Sales 2010,,,\n\n,,,\n" + t),
        Map.entry("an index column", t -> t.replaceAll("(?m)^(?=.)", "7,")),
        Map.entry("a trailing comma", t -> t.replaceAll("(?m)(?<=.)$", ",")),
        Map.entry("a total below", t -> t + "Total,,,1196,,3049.20,,\n"),
        Map.entry(
            "numbers with a point", t -> t.replace(",-6,", ",-6.0,").replace("850,", "850.0,")),
        Map.entry("negatives in brackets", t -> t.replace(",-6,", ",(6),")),
        Map.entry("negatives with a minus behind", t -> t.replace(",-6,", ",6-,")),
        Map.entry("a typographic minus", t -> t.replace(",-6,", ",−6,")),
        Map.entry(
            "thousands and pounds", t -> t.replace("1200,", "\"1,200\",").replace("2.55", "£2.55")),
        Map.entry("British dates", t -> t.replaceAll("2010-12-(\\d\\d)", "$1/12/2010")),
        Map.entry(
            "American dates", t -> t.replaceAll("2010-12-(\\d\\d) 0(.:..):00", "12/$1/10 $2 AM")),
        Map.entry("ISO dates", t -> t.replace("13 08", "13T08").replace("14 09", "14T09")),
        Map.entry("a stray quote", t -> t.replace("JAM JAR", "\"JAM\" JAR")),
        Map.entry("dates alone", t -> t.replaceAll(" 0\\d:\\d\\d:\\d\\d", "")),
        Map.entry("names of months", t -> t.replaceAll("2010-12-(\\d\\d)", "$1-Dec-2010")),
        Map.entry(
            "dates as numbers",
            t ->
                t.replaceAll("2010-12-1(\\d) [\\d:]+", "4052$1.35")
                    .replace("40523", "40525")
                    .replace("40524", "40526")))
        .entrySet()
        .stream();
  }

  @ParameterizedTest
  @MethodSource("savedByPeople")
  void allSpreadsheetFormatsGiveSameValues(Map.Entry<String, UnaryOperator<String>> saved)
      throws Exception {
    List<List<Object>> clean = parsedValues(read(CLEAN, StandardCharsets.UTF_8, null));
    assertThat(clean).hasSize(3);
    String text = saved.getValue().apply(CLEAN);
    assertThat(text).isNotEqualTo(CLEAN);
    InvoiceFile file = read(text, StandardCharsets.UTF_8, null);
    assertThat(parsedValues(file)).as(saved.getKey()).isEqualTo(clean);
    assertThat(file.dateWarning()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16", "UTF-16LE", "windows-1252"})
  void allCommonEncodingsGiveSameValues(String encoding) throws Exception {
    assertThat(parsedValues(read(CLEAN, Charset.forName(encoding), null)))
        .isEqualTo(parsedValues(read(CLEAN, StandardCharsets.UTF_8, null)));
  }

  @ParameterizedTest
  @CsvSource({
    "1/12/2010, 2/12/2010, , 2010-12-01, month-first",
    "12/1/2010, 12/2/2010, , 2010-12-01, day-first",
    "1/12/2010, 2/12/2010, month-first, 2010-01-12,",
    "1/12/2010, 13/12/2010, , 2010-12-01,",
  })
  void dateFormatIsInferredFromWholeColumn(
      String first, String second, String wanted, LocalDate date, String other) throws Exception {
    String text = CLEAN.replaceFirst("2010-12-13 08:26:00", first);
    InvoiceFile file =
        read(text.replaceAll("2010-12-14 09:4.:00", second), StandardCharsets.UTF_8, wanted);
    assertThat(file.lines().get(0).date()).isEqualTo(date);
    if (other == null) {
      assertThat(file.dateWarning()).isNull();
    } else {
      assertThat(file.dateWarning()).contains(date.toString(), "-Ddates=" + other);
    }
  }

  @Test
  void mostlyUnreadableFileIsRejectedWithReasons() {
    String text = CLEAN.replace("1200", "many");
    assertThatThrownBy(() -> read(text, StandardCharsets.UTF_8, null))
        .isInstanceOf(BadOptionException.class)
        .hasMessageContaining("has 3 lines, of which 2 can be read.")
        .hasMessageContaining("- row 2: Quantity is not a number: 'many'");
    String mixed = CLEAN.replace("2010-12-13", "13/12/2010").replace("2010-12-14", "12/14/2010");
    assertThatThrownBy(() -> read(mixed, StandardCharsets.UTF_8, null))
        .hasMessageContainingAll("two date formats", "13/12/2010", "12/14/2010");
    String header = CLEAN.substring(0, CLEAN.indexOf('\n') + 1);
    assertThatThrownBy(() -> read(header, StandardCharsets.UTF_8, null))
        .hasMessageContaining("has 0 lines");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"1,234 | 1234", "1.234 | 1234", "1.234,5 | 1234.5", "1'234.50 | 1234.5", "6.0 | 6"})
  void decimalSeparatorIsDetectedFromSingleNumber(String text, BigDecimal number) {
    assertThat(InvoiceNumberParser.of(List.of(text)).parse(text)).isEqualByComparingTo(number);
  }

  /** Reading the comma as a thousands separator would make the number 100 times too large. */
  @Test
  void decimalCommaIsRejectedInFileWithDecimalPoints() {
    assertThatThrownBy(() -> InvoiceNumberParser.of(List.of("2.55", "6.0")).parse("2,55"))
        .isInstanceOf(NumberFormatException.class);
  }

  /**
   * A fuzz test: a file with random corrupt bytes must either parse or be rejected with a message.
   */
  @Test
  @Tag("everything")
  void corruptedFilesAreParsedOrRejectedWithMessage() throws Exception {
    var random = new Random(7);
    int read = 0;
    for (int i = 0; i < 1_000; i++) {
      byte[] bytes = CLEAN.getBytes(StandardCharsets.UTF_8);
      for (int damages = random.nextInt(20); damages > 0; damages--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      Path file = Files.write(folder.resolve("damaged.csv"), bytes);
      try {
        assertThat(InvoiceFile.read(file, null).lines()).isNotEmpty();
        read++;
      } catch (BadOptionException refused) {
        assertThat(refused.getMessage()).isNotBlank();
      }
    }
    assertThat(read).isBetween(50, 950);
  }
}
