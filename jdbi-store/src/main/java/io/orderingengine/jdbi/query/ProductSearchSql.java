package io.orderingengine.jdbi.query;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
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
 * The SQL of a {@link ProductQuery}, on the products {@code t} and their options {@code o}. All
 * conditions on options are in one WHERE clause, so they hold for the same option. Only ids and
 * sort keys are sorted; the caller joins the rows of one page.
 */
final class ProductSearchSql {
  /** The text in which words are found. A word has no space, so it never spans two columns. */
  private static final String TEXT =
      "CONCAT_WS(' ', t.name, t.brand, o.option_value, o.external_id)";

  private final ProductQuery query;
  private final SqlSyntax syntax;
  private final List<String> productConditions = new ArrayList<>();
  private final List<String> optionConditions = new ArrayList<>();

  /** The values of the product conditions, followed by the values of the option conditions. */
  private final List<Object> arguments = new ArrayList<>();

  private final String products;
  private final String options;

  ProductSearchSql(ProductQuery query, SelectRunner runner) {
    this.query = query;
    syntax = runner.syntax;
    addProductConditions();
    addOptionConditions();
    products = runner.name(Table.PRODUCTS) + " AS t";
    options = runner.name(Table.PRODUCT_OPTIONS) + " AS o";
  }

  private void addOptionConditions() {
    if (query.isOnlyForSale()) {
      // With "= TRUE", MySQL expects few matches, and chooses a slower join.
      optionConditions.add("o.on_sale <> FALSE");
    } else {
      optionConditions.add("o.id <> " + ProductOptionId.TOP_UP);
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
      productConditions.add("t.brand = " + syntax.stringPlaceholder());
      arguments.add(syntax.toParameter(brand));
    }
    List<ProductId> ids = query.ids();
    if (ids != null && ids.isEmpty()) {
      productConditions.add("1 = 0");
    } else if (ids != null) {
      productConditions.add(RowSelection.idIn(RowIds.of(ids, ProductId::value), arguments));
    }
  }

  private static @Nullable Long amount(@Nullable Money price) {
    return price == null ? null : price.amount();
  }

  private void add(String condition, @Nullable Object argument) {
    if (argument != null) {
      optionConditions.add(condition);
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

  /** Returns a SELECT of the page's {@code id}, {@code sort_key} and {@code total}. */
  String page() {
    String matches =
        switch (query.sort()) {
          case NEWEST -> stopsEarly() ? indexScan() : semiJoin("t.created_at");
          case NAME -> semiJoin(syntax.inAlphabeticalOrder("t.name"));
          case LOWEST_PRICE, HIGHEST_PRICE -> groupedOptions();
        };
    return matches + orderBy("sort_key", "id") + syntax.pageClause(offset(), query.pageSize());
  }

  List<Object> pageArguments() {
    List<Object> all = new ArrayList<>(arguments);
    if (stopsEarly()) {
      all.addAll(arguments);
    }
    return all;
  }

  /** Returns whether an index has the order, most options may match, and the count runs once. */
  private boolean stopsEarly() {
    return query.sort() == ProductSort.NEWEST
        && !syntax.repeatsSubqueries()
        && query.words().isEmpty()
        && query.minPrice() == null
        && query.maxPrice() == null
        && query.maxStock() == null;
  }

  /**
   * Counts in a subquery, so that the scan ends when the page is full. MySQL would turn EXISTS into
   * a full join.
   */
  private String indexScan() {
    return "SELECT t.id, t.created_at AS sort_key, (%s) AS total%s AND (SELECT MIN(o.id)%s) IS NOT NULL"
        .formatted(count(), fromProducts(), fromOptionsOfProduct());
  }

  /** Avoids grouping by name, which MariaDB does on disk. */
  private String semiJoin(String sortKey) {
    return "SELECT t.id, %s AS sort_key, COUNT(*) OVER () AS total%s AND EXISTS (SELECT 1%s)"
        .formatted(sortKey, fromProducts(), fromOptionsOfProduct());
  }

  private String groupedOptions() {
    return "SELECT o.product_id AS id, MIN(o.price) AS sort_key, COUNT(*) OVER () AS total"
        + fromOptions()
        + " GROUP BY o.product_id";
  }

  String count() {
    return "SELECT COUNT(DISTINCT o.product_id)" + fromOptions();
  }

  List<Object> countArguments() {
    return arguments;
  }

  private String fromProducts() {
    return " FROM " + products + whereProductMatches();
  }

  private String fromOptionsOfProduct() {
    return " FROM " + options + " WHERE o.product_id = t.id" + and(optionConditions);
  }

  /** Joins the products only if a condition reads them. */
  private String fromOptions() {
    boolean readsProducts = !productConditions.isEmpty() || !query.words().isEmpty();
    String tables =
        readsProducts ? products + " JOIN " + options + " ON o.product_id = t.id" : options;
    return " FROM " + tables + whereProductMatches() + and(optionConditions);
  }

  private String whereProductMatches() {
    return " WHERE 1 = 1" + syntax.noCacheCondition() + and(productConditions);
  }

  private static String and(List<String> conditions) {
    return conditions.isEmpty() ? "" : " AND " + String.join(" AND ", conditions);
  }

  String orderBy(String sortKey, String id) {
    String direction =
        switch (query.sort()) {
          case NEWEST, HIGHEST_PRICE -> " DESC";
          case NAME, LOWEST_PRICE -> "";
        };
    return " ORDER BY " + sortKey + direction + ", " + id + direction;
  }
}
