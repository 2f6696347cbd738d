package io.orderingengine.examples.demos;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parses the numbers of an invoice file.
 *
 * @param decimal the decimal separator, a point or a comma; the other character may separate
 *     thousands
 */
record InvoiceNumberParser(char decimal) {
  /** The characters to strip from a number: whitespace, currency symbols and apostrophes. */
  private static final Pattern DECORATION = Pattern.compile("[\\s\\p{Z}\\p{Sc}'’]");

  private static final Pattern NEGATIVE = Pattern.compile("\\((.*)\\)|(.*)-");
  private static final String GROUPED = "-?\\d{1,3}(%s\\d{3})+(%s\\d+)?";

  /**
   * Detects whether the decimal separator is a point or a comma. Numbers such as 1,234.5 or 1,23
   * reveal the separator, but 1,234 is ambiguous.
   */
  static InvoiceNumberParser of(List<String> numbers) {
    boolean commas = numbers.stream().anyMatch(number -> isDecimal(number, ',', '.'));
    boolean points = numbers.stream().anyMatch(number -> isDecimal(number, '.', ','));
    if (commas == points) {
      // Prices have at most two decimals, so the point in 1.234 is a thousands separator.
      commas = !points && numbers.stream().noneMatch(number -> number.contains(","));
      commas &= numbers.stream().anyMatch(number -> number.contains("."));
    }
    return new InvoiceNumberParser(commas ? ',' : '.');
  }

  private static boolean isDecimal(String number, char mark, char other) {
    int last = number.lastIndexOf(mark);
    String rest = number.substring(last + 1).replaceAll("\\D", "");
    return last >= 0
        && last == number.indexOf(mark)
        && last > number.lastIndexOf(other)
        && (rest.length() != 3 || number.indexOf(other) >= 0);
  }

  /**
   * Parses a number.
   *
   * @throws NumberFormatException if the text is not a number with this decimal separator
   */
  BigDecimal parse(String text) {
    String bare = DECORATION.matcher(text).replaceAll("").replaceAll("[−–]", "-");
    var negative = NEGATIVE.matcher(bare);
    if (negative.matches()) {
      bare = "-" + (negative.group(1) == null ? negative.group(2) : negative.group(1));
    }
    String thousands = decimal == '.' ? "," : ".";
    String grouped = GROUPED.formatted("\\" + thousands, "\\" + decimal);
    if (bare.contains(thousands) && !bare.matches(grouped)) {
      throw new NumberFormatException(text);
    }
    return new BigDecimal(bare.replace(thousands, "").replace(decimal, '.'));
  }
}
