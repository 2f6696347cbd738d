package io.orderingengine.jdbi.rows;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SQL of a {@link ProductQuery}, on the products {@code t} and their options {@code o}. Each
 * joined row is one option, so all conditions hold for the same option. Only ids and sort keys are
 * sorted; the caller joins the rows of one page.
 */
final class ProductSearchSql {
  /** The text in which words are found. A word has no space, so it never spans two columns. */
  private static final String TEXT = "CONCAT_WS(' ', t.name, t.brand, o.external_id)";

  private final ProductQuery query;
  private final SqlSyntax syntax;
  private final List<String> conditions = new ArrayList<>();
  private final List<Object> arguments = new ArrayList<>();
  private final boolean joinsOptions;
  private final String products;
  private final String options;

  ProductSearchSql(ProductQuery query, SelectRunner runner) {
    this.query = query;
    syntax = runner.syntax;
    addOptionConditions();
    joinsOptions = !conditions.isEmpty() || query.sort() == ProductSort.LOWEST_PRICE;
    addProductConditions();
    products = runner.name(Table.PRODUCTS) + " AS t";
    options = runner.name(Table.PRODUCT_OPTIONS) + " AS o";
  }

  private String where() {
    return " WHERE "
        + (conditions.isEmpty() ? "1 = 1" : String.join(" AND ", conditions))
        + syntax.noCacheCondition();
  }

  private String fromJoin() {
    return " FROM " + products + " JOIN " + options + " ON o.product_id = t.id" + where();
  }

  /** Omits imported products that have no options. MySQL would turn EXISTS into a full join. */
  private String fromProducts() {
    return " FROM %s%s AND (SELECT MIN(o.id) FROM %s WHERE o.product_id = t.id) IS NOT NULL"
        .formatted(products, where(), options);
  }

  private void addOptionConditions() {
    if (query.isOnlyForSale()) {
      conditions.add("o.on_sale = TRUE");
    }
    add("o.price >= ?", amount(query.minPrice()));
    add("o.price <= ?", amount(query.maxPrice()));
    add("o.stock >= ?", query.minStock());
    add("o.stock <= ?", query.maxStock());
    query.words().forEach(word -> add(new WordPattern(word, syntax.hasUnicodeRegexClasses())));
  }

  private void addProductConditions() {
    String brand = query.brand();
    if (brand != null) {
      add("t.brand = " + syntax.stringPlaceholder(), syntax.toParameter(brand));
    }
    List<ProductId> ids = query.ids();
    if (ids != null && ids.isEmpty()) {
      conditions.add("1 = 0");
    } else if (ids != null) {
      RowSelection among = RowSelection.byIds(RowIds.of(ids, ProductId::value));
      conditions.add(among.where());
      arguments.addAll(among.arguments().subList(0, among.arguments().size() - 1));
    }
  }

  private static @Nullable Long amount(@Nullable Money price) {
    return price == null ? null : price.amount();
  }

  private void add(String condition, @Nullable Object argument) {
    if (argument != null) {
      conditions.add(condition);
      arguments.add(argument);
    }
  }

  private void add(WordPattern pattern) {
    String text = TEXT;
    if (pattern.needsExpandedSharpS()) {
      for (String sharpS : List.of("ß", "ẞ")) {
        text = "REPLACE(" + text + ", " + syntax.stringPlaceholder() + ", 'ss')";
        arguments.add(syntax.toParameter(sharpS));
      }
    }
    add(syntax.regexCondition(text), syntax.toParameter(pattern.regex()));
  }

  long offset() {
    return (query.pageNumber() - 1L) * query.pageSize();
  }

  /**
   * Returns a SELECT of the page's {@code id}, {@code sort_key} and {@code total}. Without options,
   * the total is a subquery, so that the page can stop early in an index.
   */
  String page() {
    String total = joinsOptions ? "COUNT(*) OVER ()" : "(" + count() + ")";
    return "SELECT t.id, "
        + sortKey()
        + " AS sort_key, "
        + total
        + " AS total"
        + (joinsOptions ? fromJoin() + groupBy() : fromProducts())
        + orderBy("sort_key", "t.id")
        + syntax.pageClause(offset(), query.pageSize());
  }

  List<Object> pageArguments() {
    List<Object> all = new ArrayList<>(arguments);
    if (!joinsOptions) {
      all.addAll(arguments);
    }

    return all;
  }

  String count() {
    return "SELECT COUNT(DISTINCT o.product_id)"
        + (conditions.isEmpty() ? " FROM " + options + where() : fromJoin());
  }

  List<Object> countArguments() {
    return arguments;
  }

  private String sortKey() {
    return switch (query.sort()) {
      case NEWEST -> "t.created_at";
      case NAME -> syntax.inAlphabeticalOrder("t.name");
      case LOWEST_PRICE -> "MIN(o.price)";
    };
  }

  private String groupBy() {
    return switch (query.sort()) {
      case NEWEST -> " GROUP BY t.id, t.created_at";
      case NAME -> " GROUP BY t.id, t.name";
      case LOWEST_PRICE -> " GROUP BY t.id";
    };
  }

  String orderBy(String sortKey, String id) {
    String direction = query.sort() == ProductSort.NEWEST ? " DESC" : "";
    return " ORDER BY " + sortKey + direction + ", " + id + direction;
  }
}
