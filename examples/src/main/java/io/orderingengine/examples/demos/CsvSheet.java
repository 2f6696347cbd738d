package io.orderingengine.examples.demos;

import java.io.IOException;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The data rows of an invoice CSV file. The delimiter is detected automatically. Extra columns and
 * rows above the header are ignored.
 *
 * @param columns the column index of each field
 */
record CsvSheet(Map<Field, Integer> columns, List<CSVRecord> rows) {
  private static final String SEPARATORS = ",;\t|";
  private static final Pattern DECLARED = Pattern.compile("(?i)\\A\"?sep=(.)\"?\\r?\\n");

  /**
   * Matches a value such as {@code ="0123"}, a formula that keeps spreadsheets from reformatting
   * the text.
   */
  private static final Pattern PROTECTED = Pattern.compile("=\"(.*)\"");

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

  static CsvSheet of(String text) throws IOException {
    Matcher declared = DECLARED.matcher(text);
    boolean isDeclared = declared.find();
    String body = isDeclared ? text.substring(declared.end()) : text;
    String separators = isDeclared ? declared.group(1) : SEPARATORS;
    for (int each = 0; each < separators.length(); each++) {
      List<CSVRecord> rows = rows(body, separators.charAt(each));
      for (int i = 0; i < Math.min(rows.size(), MAX_HEADER_ROW); i++) {
        Map<Field, Integer> columns = columns(rows.get(i));
        if (columns.size() == Field.values().length) {
          return new CsvSheet(columns, rows.subList(i + 1, rows.size()));
        }
      }
    }
    String names = List.of(Field.values()).toString();
    throw new BadOptionException(
        "file", "must have the columns " + names.substring(1, names.length() - 1) + ".");
  }

  private static List<CSVRecord> rows(String text, char separator) throws IOException {
    CSVFormat format =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(separator)
            .setTrim(true)
            .setTrailingData(true)
            .setLenientEof(true)
            .get();
    try (CSVParser parser = CSVParser.parse(text, format)) {
      return parser.getRecords();
    }
  }

  private static Map<Field, Integer> columns(CSVRecord header) {
    Map<Field, Integer> columns = new EnumMap<>(Field.class);
    for (int i = 0; i < header.size(); i++) {
      for (Field field : Field.values()) {
        if (field.isNamed(header.get(i))) {
          columns.putIfAbsent(field, i);
        }
      }
    }
    return columns;
  }

  /** Returns a field's value, or an empty string if the row is too short. */
  String get(CSVRecord row, Field field) {
    int column = Objects.requireNonNull(columns.get(field));
    String value = Normalizer.normalize(column < row.size() ? row.get(column) : "", Form.NFKC);
    Matcher matcher = PROTECTED.matcher(value);
    return matcher.matches() ? matcher.group(1) : value;
  }

  List<String> values(Field field) {
    List<String> values = new ArrayList<>();
    rows.forEach(row -> values.add(get(row, field)));
    return values;
  }
}
