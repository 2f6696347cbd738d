package io.orderingengine.examples.demos;

import io.orderingengine.examples.demos.CsvSheet.Cell;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the numbers of an invoice file. The other of point and comma may separate thousands. */
enum InvoiceNumberParser {
  DECIMAL_POINT(".", ","),
  DECIMAL_COMMA(",", ".");

  /** Matches whitespace, currency symbols and apostrophes. */
  private static final Pattern DECORATION = Pattern.compile("[\\s\\p{Z}\\p{Sc}'’]+");

  /** Matches a space around a number or before its thousands, but not the one in 2 55. */
  private static final Pattern SPACE = Pattern.compile("(?<!\\d) | (?!\\d)| (?=\\d{3}(?!\\d))");

  private static final Pattern NEGATIVE = Pattern.compile("\\((.*)\\)|(.*)-");

  private final String decimal;
  private final String thousands;
  private final Pattern number;

  InvoiceNumberParser(String decimal, String thousands) {
    this.decimal = decimal;
    this.thousands = thousands;
    number =
        Pattern.compile(
            "[-+]?(?=[.,]?\\d)([1-9]\\d{0,2}([%s]\\d{3})+|\\d*)([%s]\\d*)?([eE][-+]?\\d{1,2})?"
                .formatted(thousands, decimal));
  }

  /**
   * Detects the decimal separator from numbers such as 1,234.5, 1,23 or 0,850.
   *
   * @throws BadOptionException if the file has a number such as 1,234, and its other numbers reveal
   *     no separator, or both
   */
  static InvoiceNumberParser of(List<Cell> numbers) {
    long points = DECIMAL_POINT.countOwn(numbers, DECIMAL_COMMA);
    long commas = DECIMAL_COMMA.countOwn(numbers, DECIMAL_POINT);
    if ((points == 0) == (commas == 0)) {
      numbers.forEach(InvoiceNumberParser::requireOneMeaning);
    }
    return commas > points ? DECIMAL_COMMA : DECIMAL_POINT;
  }

  private long countOwn(List<Cell> numbers, InvoiceNumberParser other) {
    return numbers.stream()
        .filter(cell -> parse(cell.text()).isPresent() && other.parse(cell.text()).isEmpty())
        .count();
  }

  private static void requireOneMeaning(Cell cell) {
    List<String> meanings =
        Stream.of(values())
            .flatMap(style -> style.parse(cell.text()).stream())
            .sorted(Comparator.reverseOrder())
            .map(value -> value.stripTrailingZeros().toPlainString())
            .distinct()
            .toList();
    if (meanings.size() > 1) {
      throw new BadOptionException(
          "file",
          "is ambiguous: %s can mean %s. Write all prices with two decimals and the same separator."
              .formatted(cell, String.join(" or ", meanings)));
    }
  }

  /** Returns empty if the text is not a number with this decimal separator. */
  Optional<BigDecimal> parse(String text) {
    String spaced = DECORATION.matcher(text).replaceAll(" ");
    String bare = SPACE.matcher(spaced).replaceAll("").replace('−', '-').replace('–', '-');
    Matcher negative = NEGATIVE.matcher(bare);
    if (negative.matches()) {
      bare = "-" + (negative.group(1) == null ? negative.group(2) : negative.group(1));
    }
    return number.matcher(bare).matches()
        ? Optional.of(new BigDecimal(bare.replace(thousands, "").replace(decimal, ".")))
        : Optional.empty();
  }
}
