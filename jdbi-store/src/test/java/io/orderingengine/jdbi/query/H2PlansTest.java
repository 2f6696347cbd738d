package io.orderingengine.jdbi.query;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.StatementRecorder;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests that H2 computes no derived table and no count again for each row. */
@Tag("everything")
class H2PlansTest {

  /** Rows that arrive in one statement, as in an import, leave H2's statistics outdated. */
  private static final String IMPORT =
      """
      INSERT INTO %1$sorder (id, user_id, order_date, status, shipped_at, total_amount,
        discount_amount, payment_amount, version, created_at, modified_at)
      SELECT 1000000 + x, %2$s, t, 'PAID', t, 1, 0, 1, 2, t, t FROM (SELECT x,
        DATEADD(SECOND, x, TIMESTAMP '2026-01-01 00:00:00') AS t FROM SYSTEM_RANGE(1, 1500));
      INSERT INTO %1$sorder_item (id, order_id, product_detail_id, unit_price, quantity,
        discount_share, created_at, modified_at)
      SELECT id, id, %3$s, 1, 1, 0, created_at, created_at FROM %1$sorder;
      INSERT INTO %1$spayment (id, order_id, status, amount, paid_at, created_at, modified_at)
      SELECT id, id, 'PAID', 1, created_at, created_at, created_at FROM %1$sorder
      """;

  private final List<String> plans = new ArrayList<>();

  @OnEachDatabase(H2)
  void pageOfAnOptionsImportedOrdersStartsAtItsItems(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    Schema.in(database).migrate();
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        var recorder =
            new StatementRecorder(
                database.getConnection(), explaining(connection, "FROM (SELECT DISTINCT"));
        var engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(JdbiStore.of(recorder.dataSource()).sameForAllThreads(true).build())
                .build()) {
      var shop = ShopFixtures.over(engine);
      ProductOptionId mug = shop.product("Mug", 1, 1).id();
      statement.execute(IMPORT.formatted("ordering_", shop.user("Ada", 0).id(), mug));

      Page<Order> page =
          engine.orders().page(OrderQuery.all().withOption(mug), PageRequest.newestFirst(50));

      assertThat(page.items()).hasSize(50);
      assertThat(plans).isNotEmpty().noneMatch(plan -> plan.contains("JOIN ("));
    }
  }

  @OnEachDatabase(H2)
  void searchForTheNewestProductsCountsInNoSubquery(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    Schema.in(database).migrate();
    try (Connection connection = database.getConnection();
        var recorder =
            new StatementRecorder(database.getConnection(), explaining(connection, "COUNT(*)"));
        var engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(JdbiStore.of(recorder.dataSource()).sameForAllThreads(true).build())
                .build()) {
      ShopFixtures.over(engine).product("Mug", 1, 1);
      plans.clear();

      assertThat(engine.catalog().search(ProductQuery.all()).total()).isOne();
      assertThat(plans).isNotEmpty().noneMatch(plan -> plan.matches("(?s).*\\(SELECT\\s+COUNT.*"));
    }
  }

  private StatementRecorder.Listener explaining(Connection connection, String part) {
    return new StatementRecorder.Listener() {
      @Override
      public void seen(String sql, List<StatementRecorder.RecordedParameter> arguments)
          throws SQLException {
        if (sql.contains(part)) {
          try (PreparedStatement explain = connection.prepareStatement("EXPLAIN " + sql)) {
            arguments.forEach(argument -> argument.set(explain));
            try (ResultSet plan = explain.executeQuery()) {
              plan.next();
              plans.add(plan.getString(1));
            }
          }
        }
      }
    };
  }
}
