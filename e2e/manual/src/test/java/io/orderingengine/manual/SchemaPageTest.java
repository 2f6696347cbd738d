package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compares docs/reference/schema.md with the tables of a migrated database. */
final class SchemaPageTest {
  /** Matches the first cell of a business table, or a name in a list of internal tables. */
  private static final Pattern TABLE =
      Pattern.compile("(?m)(?:^\\| |^- [A-Z][a-z ]+: |(?<=`)\\G, )`(\\w+)`");

  private static final Pattern BUSINESS_TABLE =
      Pattern.compile("(?m)^\\| `(\\w+)` \\|[^|]*\\|(.*)\\|$");
  private static final Pattern COLUMN = Pattern.compile("`(\\w+)`");
  private static final Pattern QUALIFIED_COLUMN = Pattern.compile("`(\\w+\\.\\w+)`");

  /**
   * Matches a relation in the diagram, capturing the parent table, the line style, the child table
   * and the child's column.
   */
  private static final Pattern RELATION =
      Pattern.compile("(?m)^ +(\\w+) [|}o]{2}(--|\\.\\.)[|{o]{2} (\\w+) ?: (\\w+)$");

  private final String page;
  private final JdbiShop shop;

  SchemaPageTest() throws IOException {
    page = Files.readString(Path.of("..", "..", "docs", "reference", "schema.md"));
    shop = new JdbiShop();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  void everyTableIsDocumentedOnce() {
    List<String> tables =
        query("SELECT table_name FROM information_schema.tables WHERE table_schema = 'PUBLIC'");
    assertThat(find(TABLE, page))
        .map(table -> table.group(1))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(tables);
  }

  @Test
  void addressQueryJoinsTheMetadata() {
    Checkout cart =
        Checkout.by(shop.fixtures.user("Ada", 10).id())
            .item(shop.fixtures.product("Mug", 10, 1).id(), 1);
    shop.engine
        .orders()
        .checkout(cart.metadata("address", "Leeds").metadata("gift", "yes"))
        .orElseThrow();
    String sql = find(Pattern.compile("(?s)```sql(.*?)```"), page).get(0).group(1);
    List<String> addresses =
        shop.jdbi.withHandle(
            handle -> handle.select(sql).map((row, context) -> row.getString("address")).list());
    assertThat(addresses).containsExactly("Leeds");
  }

  @Test
  void everyDocumentedColumnExists() {
    List<String> columns =
        query(
            "SELECT table_name || '.' || column_name FROM information_schema.columns"
                + " WHERE table_schema = 'PUBLIC'");
    assertThat(namedColumns()).contains("product_details.stock").isSubsetOf(columns);
  }

  /** Applications map these columns, so the list may only grow. */
  @Test
  void columnsOfTheDataModelArePromised() {
    String model =
        """
        user name email modified_at
        balance user_id balance modified_at
        balance_history balance_id issued_coupon_id amount transaction_type
        coupon discount_price quantity modified_at
        issued_coupon user_id coupon_id status used_at expired_at
        product brand name modified_at
        product_details product_id option_value price stock modified_at
        order user_id issued_coupon_id order_date status total_amount discount_amount
        order payment_amount modified_at
        order_item order_id product_detail_id unit_price quantity modified_at
        payment order_id status amount paid_at modified_at
        """;
    List<String> columns = new ArrayList<>();
    for (String line : model.lines().toList()) {
      List<String> words = List.of(line.split(" ", -1));
      words.stream().skip(1).forEach(column -> columns.add(words.get(0) + "." + column));
    }
    assertThat(promisedColumns()).containsAll(columns);
  }

  @Test
  void solidLinesInDiagramAreExactlyTheForeignKeys() {
    List<String> foreignKeys =
        query(
            """
            SELECT child.table_name || '.' || child.column_name || ' -> ' || parent.table_name
            FROM information_schema.referential_constraints r
            JOIN information_schema.key_column_usage child
              ON child.constraint_name = r.constraint_name
            JOIN information_schema.table_constraints parent
              ON parent.constraint_name = r.unique_constraint_name
            """);
    assertThat(find(RELATION, page))
        .filteredOn(relation -> relation.group(2).equals("--"))
        .map(relation -> column(relation) + " -> " + relation.group(1))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(foreignKeys);
  }

  private List<String> namedColumns() {
    List<String> named = promisedColumns();
    find(QUALIFIED_COLUMN, page).forEach(column -> named.add(column.group(1)));
    return named;
  }

  private List<String> promisedColumns() {
    List<String> named = new ArrayList<>();
    for (MatchResult row : find(BUSINESS_TABLE, page)) {
      String table = row.group(1) + ".";
      named.addAll(List.of(table + "id", table + "created_at")); // columns of every table
      find(COLUMN, row.group(2)).forEach(column -> named.add(table + column.group(1)));
    }
    find(RELATION, page).forEach(relation -> named.add(column(relation)));
    return named;
  }

  private static String column(MatchResult relation) {
    return relation.group(3) + "." + relation.group(4);
  }

  private static List<MatchResult> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().toList();
  }

  /**
   * Runs a query that selects one column of names. Returns the names in lower case and without the
   * table prefix.
   */
  private List<String> query(String sql) {
    String names = "SELECT REPLACE(LOWER(name), 'ordering_', '') FROM (" + sql + ") AS q (name)";
    return shop.jdbi.withHandle(handle -> handle.select(names).mapTo(String.class).list());
  }
}
