package io.orderingengine.benchmarks.catalog;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Money;
import io.orderingengine.value.SearchText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/**
 * The catalog's queries as one hand-written SELECT each, for PostgreSQL and MySQL. The lists have
 * the products for sale. Like the engine, the search ignores case and accents.
 */
final class JdbcCatalog {
  private static final String COLUMNS =
      """
      p.id, p.brand, p.name, p.external_id, p.created_at, p.modified_at, d.id, d.option_value,
      d.price, d.stock, d.on_sale, d.external_id, d.created_at, d.modified_at, d.per_customer,
      d.limit_option_id""";

  private static final String FIND =
      """
      SELECT 1, %s FROM ordering_product p JOIN ordering_product_details d ON d.product_id = p.id
      WHERE p.id = ? ORDER BY d.id"""
          .formatted(COLUMNS);

  private static final String NEWEST =
      """
      SELECT (SELECT COUNT(DISTINCT product_id) FROM ordering_product_details WHERE on_sale), %s
      FROM (SELECT * FROM ordering_product t
            WHERE (SELECT MIN(id) FROM ordering_product_details
                   WHERE product_id = t.id AND on_sale) IS NOT NULL
            ORDER BY created_at DESC, id DESC LIMIT 20) p
      JOIN ordering_product_details d ON d.product_id = p.id
      ORDER BY p.created_at DESC, p.id DESC, d.id"""
          .formatted(COLUMNS);

  private static final String CHEAPEST =
      page(
          """
          SELECT product_id AS id, MIN(price) AS sort_key, COUNT(*) OVER () AS total
          FROM ordering_product_details WHERE on_sale GROUP BY product_id""");

  private static final String MUG =
      String.join(formsOf("") + "*", formsOf("m"), formsOf("u"), formsOf("g"));

  private final DataSource pool;
  private final boolean isPostgreSql;

  /** A page of products, and the number of matches on all pages. */
  record Found(List<Product> products, long total) {}

  JdbcCatalog(DataSource pool, boolean isPostgreSql) {
    this.pool = pool;
    this.isPostgreSql = isPostgreSql;
  }

  /** Returns the character class of a folded letter, or of the accents for an empty text. */
  private static String formsOf(String letter) {
    return IntStream.rangeClosed(0, Character.MAX_VALUE)
        .mapToObj(Character::toString)
        .filter(form -> SearchText.foldName(form).equals(letter))
        .collect(Collectors.joining("", "[", "]"));
  }

  private static String page(String matches) {
    return """
        SELECT m.total, %s FROM (%s ORDER BY sort_key, id LIMIT 20) m
        JOIN ordering_product p ON p.id = m.id
        JOIN ordering_product_details d ON d.product_id = m.id
        ORDER BY m.sort_key, m.id, d.id"""
        .formatted(COLUMNS, matches);
  }

  Product find(long id) throws SQLException {
    return select(FIND, id).products().get(0);
  }

  Found newest() throws SQLException {
    return select(NEWEST);
  }

  Found byName() throws SQLException {
    String matches =
        """
        SELECT t.id, %s AS sort_key, COUNT(*) OVER () AS total FROM ordering_product t
        WHERE t.id IN (SELECT product_id FROM ordering_product_details WHERE on_sale)"""
            .formatted(isPostgreSql ? "LOWER(t.name)" : "t.name COLLATE utf8mb4_unicode_520_ci");
    return select(page(matches));
  }

  Found cheapest() throws SQLException {
    return select(CHEAPEST);
  }

  /**
   * Matches each name once. The LIMIT keeps the planner from merging the subquery into the join.
   */
  Found cheapestMugs() throws SQLException {
    String matches =
        """
        SELECT t.id, MIN(o.price) AS sort_key, COUNT(*) OVER () AS total
        FROM (SELECT id, CONCAT_WS(' ', name, brand) %1$s ? AS named
              FROM ordering_product LIMIT 1000000000) t
        JOIN ordering_product_details o ON o.product_id = t.id
        WHERE o.on_sale AND (t.named OR CONCAT_WS(' ', o.option_value, o.external_id) %1$s ?)
        GROUP BY t.id"""
            .formatted(isPostgreSql ? "~" : "REGEXP");
    return select(page(matches), MUG, MUG);
  }

  private Found select(String sql, Object... arguments) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setObject(i + 1, arguments[i]);
      }
      try (ResultSet rows = statement.executeQuery()) {
        return read(rows);
      }
    }
  }

  private Found read(ResultSet row) throws SQLException {
    List<Product> products = new ArrayList<>();
    boolean hasRow = row.next();
    long total = hasRow ? row.getLong(1) : 0;
    while (hasRow) {
      ProductId id = ProductId.of(row.getLong(2));
      String brand = row.getString(3);
      String name = row.getString(4);
      String externalId = row.getString(5);
      Instant createdAt = time(row, 6);
      Instant modifiedAt = time(row, 7);
      List<ProductOption> options = new ArrayList<>();
      do {
        options.add(option(row, id));
        hasRow = row.next();
      } while (hasRow && row.getLong(2) == id.value());
      products.add(new Product(id, brand, name, externalId, createdAt, modifiedAt, options));
    }
    return new Found(products, total);
  }

  private ProductOption option(ResultSet row, ProductId product) throws SQLException {
    Long limitId = row.getObject(17, Long.class);
    return new ProductOption(
        ProductOptionId.of(row.getLong(8)),
        product,
        row.getString(9),
        Money.of(row.getLong(10)),
        row.getLong(11),
        row.getBoolean(12),
        row.getString(13),
        time(row, 14),
        time(row, 15),
        row.getObject(16, Long.class),
        limitId == null ? null : ProductOptionId.of(limitId));
  }

  private Instant time(ResultSet row, int column) throws SQLException {
    return isPostgreSql
        ? row.getObject(column, OffsetDateTime.class).toInstant()
        : row.getObject(column, LocalDateTime.class).toInstant(ZoneOffset.UTC);
  }
}
