package io.orderingengine.jdbi.database;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.TestSql.execute;
import static io.orderingengine.jdbi.fixture.TestSql.query;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.OlderSchemaFixture;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SqlModes;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests MariaDB and MySQL with {@code sql_safe_updates} and every {@code sql_mode} flag. */
@Tag("everything")
class SqlModeTest {
  private static final String SESSION = "SELECT CONCAT(@@sql_safe_updates + 0, ' ', @@sql_mode)";
  private static final UserId USER = UserId.of(1);

  /** More options than a single-table UPDATE takes. */
  private static final int OPTIONS = 9;

  @OnEachDatabase({MARIADB, MYSQL})
  void tablesAreUpgradedAndUsedWithoutChangingTheSession(DatabaseKind kind) {
    String url = kind == MARIADB ? MariaDbServer.NEWEST.newUrl() : MySqlServer.newUrl();
    DataSource plain = DatabaseKind.at(url);
    DataSource configured = DatabaseKind.at(SqlModes.allExcept(url));
    List<String> session = query(configured, SESSION);
    assertThat(session.get(0)).startsWith("1 ").contains("NO_AUTO_VALUE_ON_ZERO", "ANSI_QUOTES");
    try (var pool = new HikariDataSource()) {
      pool.setDataSource(configured);
      pool.setMaximumPoolSize(1);
      OlderSchemaFixture.create(Schema.in(pool), 4);
      addOptionWithoutBrandOrValue(plain);
      Schema.in(pool).migrate();
      Schema.in(pool).validate();
      assertThat(query(plain, "SELECT item_name FROM ordering_product_details"))
          .containsExactly("Mug");

      Schema.in(pool).deleteAllRows();
      assertThat(query(plain, "SELECT id FROM ordering_product")).isEmpty();
      assertThat(query(pool, SESSION)).isEqualTo(session);
    }
    sell(configured);
    assertThat(query(plain, "SELECT MIN(id) FROM ordering_id_block")).containsExactly("1");
  }

  private static void addOptionWithoutBrandOrValue(DataSource database) {
    execute(
        database,
        "INSERT INTO ordering_product (id, brand, name, created_at, modified_at)"
            + " VALUES (1, '', 'Mug', NOW(), NOW())",
        "INSERT INTO ordering_product_details"
            + " (id, product_id, option_value, price, stock, on_sale, created_at, modified_at)"
            + " VALUES (2, 1, '', 10, 0, TRUE, NOW(), NOW())");
  }

  /** Orders one option whose value is empty, and then many options, and cancels both orders. */
  private static void sell(DataSource database) {
    try (var engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(JdbiStore.of(database).build())
            .build()) {
      engine
          .users()
          .register(NewUser.named("Ada").id(USER).openingBalance(Money.of(1_000)))
          .orElseThrow();
      Checkout many = Checkout.by(USER);
      for (int i = 1; i <= OPTIONS; i++) {
        var id = ProductOptionId.of(i);
        NewProductOption option = NewProductOption.only(Money.of(10), 5).id(id);
        engine.catalog().add(NewProduct.named("Mug").option(option)).orElseThrow();
        many = many.item(id, 1);
      }
      for (Checkout cart : List.of(Checkout.by(USER).item(ProductOptionId.of(1), 1), many)) {
        Order order = engine.orders().checkout(cart).orElseThrow();
        engine.orders().cancel(order.id()).orElseThrow();
      }
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }
}
