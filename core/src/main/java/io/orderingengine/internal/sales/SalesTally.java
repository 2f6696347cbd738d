package io.orderingengine.internal.sales;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts units by product. Not thread-safe. */
final class SalesTally {
  /** The maximum text length that every store supports. */
  private static final int MAX_TEXT_LENGTH = 255;

  private final Map<Long, Long> units = new HashMap<>();

  /** The number of rows parsed. Used to estimate whether merging the rows is worthwhile. */
  private long rows;

  private long characters;
  private long entries;

  /** Returns the sum of the given rows. */
  static SalesTally of(List<SalesRow> rows) {
    var sum = new SalesTally();
    for (SalesRow row : rows) {
      try {
        sum.add(row.units());
      } catch (NumberFormatException | IndexOutOfBoundsException unreadable) {
        throw new DamagedRowException(
            Table.SALES.name(), row.id(), null, "its units cannot be parsed", unreadable);
      }
    }
    return sum;
  }

  void add(long product, long more) {
    units.merge(product, more, (one, other) -> one + other == 0 ? null : one + other);
  }

  /** Parses and adds one row's text, in the format of {@link #texts}. */
  private void add(String text) {
    rows++;
    characters += text.length() + 1;
    int begin = 0;
    while (begin < text.length()) {
      int colon = text.indexOf(':', begin);
      int space = text.indexOf(' ', colon);
      int end = space < 0 ? text.length() : space;
      add(Long.parseLong(text, begin, colon, 10), Long.parseLong(text, colon + 1, end, 10));
      begin = end + 1;
      entries++;
    }
  }

  void addAll(SalesTally other) {
    other.units.forEach(this::add);
  }

  /**
   * Adds one hour's sales, net of returns. A product's negative total counts as zero. A total can
   * be negative if the returned units were sold before the engine began to record sales.
   */
  void addSold(SalesTally hour) {
    hour.units.forEach((product, sum) -> add(product, Math.max(0, sum)));
  }

  /** Returns whether the parsed rows could be merged into at most half as many rows. */
  boolean isFragmented() {
    long needed =
        units.isEmpty() ? 0 : 1 + characters * units.size() / entries / (MAX_TEXT_LENGTH + 1);
    return rows > 0 && rows >= 2 * needed;
  }

  /**
   * Encodes the tally as {@code product:units} pairs, packed into as few strings as possible. Each
   * string fits into one row.
   */
  List<String> texts() {
    List<String> texts = new ArrayList<>();
    var text = new StringBuilder();
    new TreeMap<>(units)
        .forEach(
            (product, sum) -> {
              String next = product + ":" + sum;
              if (text.length() + 1 + next.length() > MAX_TEXT_LENGTH) {
                texts.add(text.toString());
                text.setLength(0);
              }
              text.append(text.isEmpty() ? "" : " ").append(next);
            });
    if (!text.isEmpty()) {
      texts.add(text.toString());
    }
    return texts;
  }

  /** Returns the products with the most units, highest first. Ties go to the lower product id. */
  List<Map.Entry<Long, Long>> top(int limit) {
    return units.entrySet().stream()
        .filter(product -> product.getValue() > 0)
        .sorted(
            Map.Entry.<Long, Long>comparingByValue(Comparator.reverseOrder())
                .thenComparing(Map.Entry.comparingByKey()))
        .limit(limit)
        .toList();
  }
}
