package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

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

  /** Classifies a column. In the users table, every column that is not doubtful is harmless. */
  static ColumnWords of(Table<?> table, ShopColumn column) {
    String name = column.name();
    if (has(table.name() + ".harmless", name)
        || (name.endsWith("_name") && table != Table.ORDER_ITEMS)) {
      return HARMLESS;
    }
    if (has("doubtful", name)) {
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
