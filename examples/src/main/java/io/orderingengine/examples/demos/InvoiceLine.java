package io.orderingengine.examples.demos;

import io.orderingengine.examples.demos.CsvSheet.Field;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Currency;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * One line of an invoice or a credit note. Credit notes have negative units.
 *
 * @param number the row number in the file
 * @param customer the customer id, or an empty string for a guest
 */
record InvoiceLine(
    long number,
    String invoice,
    String stockCode,
    long units,
    LocalDate date,
    BigDecimal price,
    String customer) {
  static final Currency CURRENCY = Currency.getInstance("GBP");

  /**
   * Parses a CSV row.
   *
   * @throws IllegalArgumentException if the quantity or the price is not a number, or the row is
   *     too wide
   * @throws DateTimeException if the date is invalid
   */
  static InvoiceLine of(
      CSVRecord row, CsvSheet sheet, InvoiceNumberParser numbers, InvoiceDateParser dates) {
    if (sheet.isTooWide(row)) {
      throw new IllegalArgumentException(
          "has more cells than the header; put values that contain the delimiter in quotes");
    }
    return new InvoiceLine(
        row.getRecordNumber(),
        id(sheet.get(row, Field.INVOICE)),
        sheet.get(row, Field.STOCK_CODE),
        units(number(Field.QUANTITY, row, sheet, numbers)),
        dates.parse(sheet.get(row, Field.DATE)),
        number(Field.PRICE, row, sheet, numbers),
        id(sheet.get(row, Field.CUSTOMER)));
  }

  private static long units(BigDecimal quantity) {
    try {
      return quantity.longValueExact();
    } catch (ArithmeticException fraction) {
      throw new IllegalArgumentException("Quantity is not a whole number: " + quantity, fraction);
    }
  }

  private static BigDecimal number(
      Field field, CSVRecord row, CsvSheet sheet, InvoiceNumberParser numbers) {
    String text = sheet.get(row, field);
    return numbers
        .parse(text)
        .orElseThrow(
            () -> new IllegalArgumentException(field + " is not a number: '" + text + "'"));
  }

  /**
   * Strips a zero fraction from an id, because a spreadsheet may have turned 17850 into 17850.0.
   */
  private static String id(String text) {
    return text.replaceFirst("(?<=\\d)[.,]0+$", "");
  }

  /**
   * Returns the reason why this line is neither a valid sale nor a valid return, or null if the
   * line is valid.
   */
  @Nullable String skipReason() {
    if (invoice.isEmpty() || stockCode.isEmpty()) {
      return "no invoice number or stock code";
    }
    if (price.signum() <= 0) {
      return "no price";
    }
    if (hasFractionOfPenny()) {
      return "price has over two decimals";
    }
    return units == 0 || (units < 0) != isCreditNote() ? "invalid quantity" : null;
  }

  boolean hasFractionOfPenny() {
    return price.signum() > 0 && price.stripTrailingZeros().scale() > 2;
  }

  boolean isCreditNote() {
    return invoice.startsWith("C") || invoice.startsWith("c");
  }

  /** Returns the customer id. Each invoice without a customer gets its own guest id. */
  String buyer() {
    return customer.isEmpty() ? "guest " + invoice : customer;
  }

  /** Returns the product name. Each combination of stock code and price is a separate product. */
  String product() {
    return stockCode + " at " + price.stripTrailingZeros().toPlainString();
  }

  /** Returns price times units, which is negative for a credit note. */
  BigDecimal total() {
    return price.multiply(BigDecimal.valueOf(units));
  }

  /** Returns the unit price in pence. */
  Money unitPrice() {
    return Money.of(price, CURRENCY);
  }
}
