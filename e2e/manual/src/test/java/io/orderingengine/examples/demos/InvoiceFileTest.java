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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        Map.entry("a cell of two lines", t -> t.replace("JAM JAR", "\"JAM,\nJAR\"")),
        Map.entry("a byte order mark", t -> "\uFEFFsep=;\n" + t.replace(',', ';')),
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

  private InvoiceFile read(String text) throws Exception {
    return read(text, StandardCharsets.UTF_8, null);
  }

  private void assertRejected(String text, String... parts) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(BadOptionException.class)
        .hasMessageContainingAll(parts);
  }

  /** Returns a file with one line for each value, which replaces the text of the first line. */
  private static String withEach(String text, String values) {
    List<String> lines = CLEAN.lines().toList();
    return Stream.of(values.split(" & ", -1))
        .map(value -> lines.get(1).replace(text, '"' + value + '"'))
        .collect(Collectors.joining("\n", lines.get(0) + "\n", "\n"));
  }

  @Test
  void encodingOfIgnoredColumnsDoesNotMatter() throws Exception {
    assertThat(parsedValues(read(CLEAN, Charset.forName("windows-1252"), null)))
        .isEqualTo(parsedValues(read(CLEAN)));
  }

  @ParameterizedTest
  @CsvSource({"UTF-16, 1", "UTF-16LE, 1", "windows-1252, 4"})
  void valueThatIsNotUtf8IsRejected(String encoding, int row) {
    assertThatThrownBy(() -> read(CLEAN.replace("22961", "CAFÉ"), Charset.forName(encoding), null))
        .hasMessageContainingAll("row " + row + ":", "CSV UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.550 & 3.390", "2,550 & 3", "2.550 & 1.45 & 1,45", "2.550 & n.a"})
  void numberWithTwoMeaningsIsRejected(String prices) {
    assertRejected(withEach("2.55", prices), "row 2: UnitPrice", "2550 or 2.55", "two decimals");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2.550 & 0.850 | 2.55",
        "2,550 & 0,850 | 2.55",
        "1,234 & 2.55 | 1234",
        "1.234 & 2,55 | 1234",
        "1.234,5 | 1234.5",
        "1'234.50 | 1234.5",
        "1 234,50 € | 1234.5",
        "6.0 | 6"
      })
  void decimalSeparatorFollowsUnambiguousNumbers(String prices, BigDecimal first) throws Exception {
    assertThat(read(withEach("2.55", prices)).lines().get(0).price()).isEqualByComparingTo(first);
  }

  /** Without its separator, each number would be 100 times too large. */
  @ParameterizedTest
  @ValueSource(strings = {"2,55", "2 55", "2€55"})
  void otherDecimalSeparatorIsNotDropped(String price) {
    assertRejected(withEach("2.55", "2.55 & 6.0 & " + price), "row 4: UnitPrice is not a number");
  }

  @Test
  void pricesInFractionsOfPenceAreRejected() {
    assertRejected(withEach("2.55", "2.551 & 0.851"), "row 2: price has over two decimals");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAM JAR", "\"JAM, JAR\"", "JAR 7\""})
  void unclosedQuoteIsRejected(String laterDescription) {
    String text = CLEAN.replace("CAFÉ SIGN,-6", "\"SIGN,-6").replace("JAM JAR", laterDescription);
    assertRejected(text, "row 3:", "quote");
  }

  @Test
  void unclosedQuoteIsRejectedInTitleAndInIgnoredColumn() {
    assertRejected("\"Sales\n" + CLEAN, "row 1:", "quote");
    assertRejected(CLEAN.replaceFirst("France", "\"France"), "row 2:", "quote");
  }

  @Test
  void rowWhoseCellsDoNotFitHeaderIsNamed() {
    assertRejected(CLEAN.replace("1.45", "1,45"), "row 4: has more cells than the header");
    assertRejected(CLEAN + "\n536381;22961;JAR;2;2010-12-14;1.45;;France\n", "row 6:");
    assertRejected(CLEAN.replace("Description", "Price"), "row 1:", "two columns", "UnitPrice");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"24-01-01", "24-01-01 8:26", "24/01/01 & 24/01/02", "10-12-01 & 10-12-05"})
  void dateThatMayBeginWithItsYearNeedsOption(String dates) throws Exception {
    String text = withEach("2010-12-13 08:26:00", dates);

    assertRejected(text, "row 2: InvoiceDate", "-Ddates=year-first");
    assertThat(read(text, StandardCharsets.UTF_8, "year-first").lines().get(0).date())
        .isIn(LocalDate.of(2024, 1, 1), LocalDate.of(2010, 12, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "01/12/10 & 02/12/10, 2010-12-01",
    "13.12.10 & 14.12.10, 2010-12-13",
    "12-01-10 8:26, 2010-12-01",
    "12/31/99, 1999-12-31",
    "01-Dec-10, 2010-12-01",
    "2010-Dec-01, 2010-12-01"
  })
  void ordinaryShortDatesNeedNoOption(String dates, LocalDate first) throws Exception {
    assertThat(read(withEach("2010-12-13 08:26:00", dates)).lines().get(0).date()).isEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0/0/2010", "31/2/2010", "1/12/201"})
  void impossibleDateIsNamed(String date) {
    assertRejected(
        withEach("2010-12-13 08:26:00", "1/12/2010 & " + date), "row 3: InvoiceDate", date);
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
