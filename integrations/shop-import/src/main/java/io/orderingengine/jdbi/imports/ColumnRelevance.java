package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An estimate of whether an unrecognized source column is important for the import, based on the
 * words in the column's name. The word lists are in {@code unread.txt}.
 */
enum ColumnRelevance {
  /** The name suggests something like an address, a note or a picture. */
  HARMLESS,
  /** The name is not recognized. The word lists cover only a few names and languages. */
  UNKNOWN,
  /** The name suggests money, a deletion, an expiry, a refund or a shipment. */
  SUSPICIOUS;

  private static final Map<String, List<String>> WORDS = WordList.read("unread.txt");

  /**
   * The tables in which an unrecognized id column may matter, because the id could restrict a
   * coupon or link related rows.
   */
  private static final Set<Table<?>> WITH_OTHER_IDS =
      Set.of(Table.COUPONS, Table.ISSUED_COUPONS, Table.BALANCE_HISTORIES, Table.PAYMENTS);

  private static final Set<Table<?>> CATALOG = Set.of(Table.PRODUCTS, Table.PRODUCT_OPTIONS);

  private static List<String> words(String kind) {
    return WORDS.getOrDefault(kind, List.of());
  }

  /**
   * Returns whether any underscore-separated word of {@code name} is in the word list {@code kind}.
   */
  static boolean has(String kind, String name) {
    return Stream.of(name.split("_", -1)).anyMatch(words(kind)::contains);
  }

  /**
   * Returns whether {@code name} contains any word of the word list {@code kind} as a substring.
   */
  static boolean contains(String kind, String name) {
    return words(kind).stream().anyMatch(KnownColumn.normalize(name)::contains);
  }

  /**
   * Returns whether a regular expression in the word list {@code kind} matches the entire {@code
   * name}.
   */
  static boolean matches(String kind, String name) {
    return words(kind).stream().anyMatch(name::matches);
  }

  /**
   * Returns whether {@code name} contains a word from any of several word lists.
   *
   * @param kinds the name of a list that holds the names of the word lists to search
   */
  private static boolean hasAny(String kinds, String name) {
    return words(kinds).stream().anyMatch(kind -> has(kind, name));
  }

  /**
   * Returns whether a column is purely informational, even though its name contains a word such as
   * "stock" or "status".
   */
  static boolean isInformational(Table<?> table, SourceColumn column) {
    return matches(CATALOG.contains(table) ? "catalog.labels" : table + ".labels", column.name());
  }

  /** Returns whether a column is a flag that enables a product or a coupon. */
  static boolean isEnablingFlag(Table<?> table, SourceColumn column) {
    return (CATALOG.contains(table) || table == Table.COUPONS || table == Table.ISSUED_COUPONS)
        && matches("switches", column.name());
  }

  /**
   * Returns whether the name of a numeric column suggests that the column affects money, stock or a
   * customer's entitlements.
   */
  static boolean matters(Table<?> table, SourceColumn column) {
    String name = column.name();
    if (name.endsWith("_id") && !has("states", name)) {
      return has("refunds", name) || has("shipping", name);
    }
    return of(table, column) == SUSPICIOUS
        && (hasAny(table + ".matters", name)
            || name.endsWith("_price")
            || (table != Table.USERS && has("states", name) && contains("states.about", name)));
  }

  /**
   * Returns the columns that can replace {@code column} in a custom SELECT. Returns null if {@code
   * column} is optional and needs no replacement.
   */
  static @Nullable List<String> substitutes(Table<?> table, KnownColumn column) {
    return WORDS.get("needed." + table + "." + column.name());
  }

  /**
   * Classifies a column by its name. In the users table, every column that is not suspicious is
   * harmless.
   */
  static ColumnRelevance of(Table<?> table, SourceColumn column) {
    String name = column.name();
    if (has(table.name() + ".harmless", name)
        || (name.endsWith("_name") && table != Table.ORDER_ITEMS)) {
      return HARMLESS;
    }
    if (hasAny("doubtful", name)) {
      return SUSPICIOUS;
    }
    boolean isPrice = table == Table.PRODUCTS && name.endsWith("price");
    List<String> unclear = words(table.name() + ".unclear");
    boolean isHarmless =
        Stream.of(name.split("_", -1))
            .anyMatch(word -> words("harmless").contains(word) && !unclear.contains(word));
    return table == Table.USERS || isHarmless || isPrice || isOtherId(table, column)
        ? HARMLESS
        : UNKNOWN;
  }

  private static boolean isOtherId(Table<?> table, SourceColumn column) {
    return column.isNumber()
        && column.name().matches(".*_(id|no|seq)")
        && (!WITH_OTHER_IDS.contains(table) || has("people", column.name()))
        && !column.name().matches("(.*_)?(coupon|parent)_.*");
  }
}
