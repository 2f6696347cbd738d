package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Classifies an unknown column by its name. */
enum ColumnWords {
  /** The name suggests something like an address, a note or a picture. */
  HARMLESS,
  /** The name is not recognized. The word lists cover only a few names and languages. */
  UNCLEAR,
  /** The name suggests money, a deletion, an expiry, a refund or a shipment. */
  DOUBTFUL;

  private static final Map<String, List<String>> WORDS = WordList.read("unread.txt");

  /** Tables in which an unknown id column may matter, as a condition or a reference. */
  private static final Set<Table<?>> WITH_OTHER_IDS =
      Set.of(Table.COUPONS, Table.ISSUED_COUPONS, Table.BALANCE_HISTORIES, Table.PAYMENTS);

  private static final Set<Table<?>> CATALOG = Set.of(Table.PRODUCTS, Table.PRODUCT_OPTIONS);

  private static List<String> words(String kind) {
    return WORDS.getOrDefault(kind, List.of());
  }

  /** Whether one of a name's words is of this kind. */
  static boolean has(String kind, String name) {
    return Stream.of(name.split("_", -1)).anyMatch(words(kind)::contains);
  }

  /** Whether a name contains a word of this kind anywhere. */
  static boolean contains(String kind, String name) {
    return words(kind).stream().anyMatch(KnownColumn.plain(name)::contains);
  }

  /** Whether a whole name matches one of the regular expressions of this kind. */
  static boolean matches(String kind, String name) {
    return words(kind).stream().anyMatch(name::matches);
  }

  /** Whether a name has a word of one of the kinds that a line lists. */
  private static boolean hasAny(String kinds, String name) {
    return words(kinds).stream().anyMatch(kind -> has(kind, name));
  }

  /** Whether a column only informs people, although its name has a word such as stock or status. */
  static boolean isLabel(Table<?> table, ShopColumn column) {
    return matches(CATALOG.contains(table) ? "catalog.labels" : table + ".labels", column.name());
  }

  /** Whether a column is a flag that must be set for a product or a coupon to be usable. */
  static boolean isSwitch(Table<?> table, ShopColumn column) {
    return (CATALOG.contains(table) || table == Table.COUPONS || table == Table.ISSUED_COUPONS)
        && matches("switches", column.name());
  }

  /** Whether a name says that a number can change money, stock or entitlements in this table. */
  static boolean matters(Table<?> table, ShopColumn column) {
    String name = column.name();
    if (name.endsWith("_id") && !has("states", name)) {
      return has("refunds", name) || has("shipping", name);
    }
    return of(table, column) == DOUBTFUL
        && (hasAny(table + ".matters", name)
            || name.endsWith("_price")
            || (table != Table.USERS && has("states", name) && contains("states.about", name)));
  }

  /**
   * Returns the columns that can replace a known column in a SELECT, or null if a SELECT may omit
   * the column anyway.
   */
  static @Nullable List<String> substitutes(Table<?> table, KnownColumn column) {
    return WORDS.get("needed." + table + "." + column.name());
  }

  /** Classifies a column. In the users table, every column that is not doubtful is harmless. */
  static ColumnWords of(Table<?> table, ShopColumn column) {
    String name = column.name();
    if (has(table.name() + ".harmless", name)
        || (name.endsWith("_name") && table != Table.ORDER_ITEMS)) {
      return HARMLESS;
    }
    if (hasAny("doubtful", name)) {
      return DOUBTFUL;
    }
    boolean isPrice = table == Table.PRODUCTS && name.endsWith("price");
    List<String> unclear = words(table.name() + ".unclear");
    boolean isHarmless =
        Stream.of(name.split("_", -1))
            .anyMatch(word -> words("harmless").contains(word) && !unclear.contains(word));
    return table == Table.USERS || isHarmless || isPrice || isOtherId(table, column)
        ? HARMLESS
        : UNCLEAR;
  }

  private static boolean isOtherId(Table<?> table, ShopColumn column) {
    return column.isNumber()
        && column.name().matches(".*_(id|no|seq)")
        && (!WITH_OTHER_IDS.contains(table) || has("people", column.name()))
        && !column.name().matches("(.*_)?(coupon|parent)_.*");
  }
}
