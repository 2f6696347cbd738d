package io.orderingengine.examples.demos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The data rows of an invoice CSV file. The delimiter is detected automatically. Extra columns and
 * rows above the header are ignored.
 *
 * @param columns the column index of each field
 * @param width the number of columns, up to the last one that has a name
 */
record CsvSheet(Map<Field, Integer> columns, int width, List<CSVRecord> rows) {
  private static final String SEPARATORS = ",;\t|";
  private static final Pattern DECLARED = Pattern.compile("(?i)\\A\"?sep=(.)\"?\\r?\\n");

  /**
   * Matches a value such as {@code ="0123"}, a formula that keeps spreadsheets from reformatting
   * the text.
   */
  private static final Pattern PROTECTED = Pattern.compile("=\"(.*)\"");

  /** Matches what remains of other encodings than UTF-8. */
  private static final Pattern UNDECODED = Pattern.compile("[\\x00\\x{FFFD}]");

  /** Matches an invoice number, also at the start of a row that has another delimiter. */
  private static final Pattern INVOICE_NUMBER = Pattern.compile("\\p{L}?\\d+([,;\\t|].*)?");

  /** The number of rows that are searched for the header. */
  private static final int MAX_HEADER_ROW = 50;

  /** The required columns, with their header names in the two Online Retail data sets. */
  enum Field {
    INVOICE("InvoiceNo", "Invoice"),
    STOCK_CODE("StockCode"),
    QUANTITY("Quantity"),
    DATE("InvoiceDate"),
    PRICE("UnitPrice", "Price"),
    CUSTOMER("CustomerID");

    private final String name;
    private final String other;

    Field(String name) {
      this(name, name);
    }

    Field(String name, String other) {
      this.name = name;
      this.other = other;
    }

    /**
     * Returns whether a column header matches this field, ignoring case, spaces and punctuation.
     */
    private boolean isNamed(String header) {
      return plain(header).equals(plain(name)) || plain(header).equals(plain(other));
    }

    private static String plain(String name) {
      return name.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /** A field's value in one row. */
  record Cell(long row, Field field, String text) {
    @Override
    public String toString() {
      return "row %d: %s '%s'".formatted(row, field, text);
    }
  }

  /** Reads a file as UTF-8. Only the header and the required columns must be valid UTF-8. */
  static CsvSheet read(Path path) throws IOException {
    String text = new String(Files.readAllBytes(path), UTF_8).replaceFirst("\\A\uFEFF", "");
    Matcher declared = DECLARED.matcher(text);
    boolean isDeclared = declared.find();
    String body = isDeclared ? text.substring(declared.end()) : text;
    String separators = isDeclared ? declared.group(1) : SEPARATORS;
    for (int each = 0; each < separators.length(); each++) {
      char separator = separators.charAt(each);
      List<CSVRecord> rows = rows(body, separator);
      for (int i = 0; i < Math.min(rows.size(), MAX_HEADER_ROW); i++) {
        if (Stream.of(Field.values()).allMatch(isIn(rows.get(i)))) {
          return of(rows.get(i), rows.subList(i + 1, rows.size()), separator);
        }
      }
    }
    requireUtf8(1, body.lines().limit(1));
    for (CSVRecord row : rows(body, separators.charAt(0))) {
      if (row.stream().anyMatch(cell -> cell.contains("\n") && cell.contains("StockCode"))) {
        throw unclosedQuote(row);
      }
    }
    String names = List.of(Field.values()).toString();
    throw new BadOptionException(
        "file", "must have the columns " + names.substring(1, names.length() - 1) + ".");
  }

  /** Keeps empty rows, so that the rows have the numbers that a spreadsheet shows. */
  private static List<CSVRecord> rows(String text, char separator) throws IOException {
    CSVFormat format =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(separator)
            .setIgnoreEmptyLines(false)
            .setTrailingData(true)
            .setLenientEof(true)
            .get();
    try (CSVParser parser = CSVParser.parse(text, format)) {
      return parser.getRecords();
    }
  }

  private static Predicate<Field> isIn(CSVRecord header) {
    return field -> header.stream().anyMatch(field::isNamed);
  }

  private static CsvSheet of(CSVRecord header, List<CSVRecord> rows, char separator) {
    var sheet = new CsvSheet(columns(header), width(header), rows);
    for (CSVRecord row : rows) {
      sheet.requireClosedQuotes(row, separator);
      requireUtf8(row.getRecordNumber(), Stream.of(Field.values()).map(f -> sheet.get(row, f)));
    }
    return sheet;
  }

  private static Map<Field, Integer> columns(CSVRecord header) {
    requireUtf8(header.getRecordNumber(), header.stream().filter(name -> name.contains("\0")));
    Map<Field, Integer> columns = new EnumMap<>(Field.class);
    for (int i = 0; i < header.size(); i++) {
      for (Field field : Field.values()) {
        if (field.isNamed(header.get(i)) && columns.put(field, i) != null) {
          throw wrong(
              header.getRecordNumber(), "two columns can be " + field + ". Rename one of them.");
        }
      }
    }
    return columns;
  }

  private static int width(CSVRecord row) {
    int width = row.size();
    while (width > 0 && row.get(width - 1).isBlank()) {
      width--;
    }
    return width;
  }

  private static void requireUtf8(long row, Stream<String> values) {
    if (values.anyMatch(UNDECODED.asPredicate())) {
      throw wrong(row, "the text is not UTF-8. Save the file as \"CSV UTF-8\".");
    }
  }

  /**
   * Rejects a row that has swallowed the next one. An unclosed quote ends at any later quote, so
   * such a row can be valid CSV. It has a line break, and the delimiters of two rows.
   */
  private void requireClosedQuotes(CSVRecord row, char separator) {
    String text = String.join(String.valueOf(separator), row);
    long cells = 1 + text.chars().filter(each -> each == separator).count();
    int lastColumn = Collections.max(columns.values());
    boolean hasLineBreak = text.contains("\n") || text.contains("\r");
    if (hasLineBreak && (cells >= width + lastColumn || row.size() < lastColumn)) {
      throw unclosedQuote(row);
    }
  }

  private static BadOptionException unclosedQuote(CSVRecord row) {
    return wrong(row.getRecordNumber(), "a quote is not closed in this row. Close or remove it.");
  }

  private static BadOptionException wrong(long row, String cause) {
    return new BadOptionException("file", "cannot be read: row " + row + ": " + cause);
  }

  /** Returns false for blank rows, and for totals and notes. */
  boolean isLine(CSVRecord row) {
    return !get(row, Field.STOCK_CODE).isEmpty()
        || !get(row, Field.DATE).isEmpty()
        || INVOICE_NUMBER.matcher(get(row, Field.INVOICE)).matches();
  }

  /** Returns whether a delimiter in a value has moved the following values to the right. */
  boolean isTooWide(CSVRecord row) {
    return width(row) > width;
  }

  /** Returns a field's value, or an empty string if the row is too short. */
  String get(CSVRecord row, Field field) {
    int column = Objects.requireNonNull(columns.get(field));
    String value =
        Normalizer.normalize(column < row.size() ? row.get(column) : "", Form.NFKC).strip();
    Matcher matcher = PROTECTED.matcher(value);
    return matcher.matches() ? matcher.group(1) : value;
  }

  List<Cell> cells(Field... fields) {
    return rows.stream()
        .filter(row -> isLine(row) && !isTooWide(row))
        .flatMap(row -> Stream.of(fields).map(f -> new Cell(row.getRecordNumber(), f, get(row, f))))
        .toList();
  }
}
