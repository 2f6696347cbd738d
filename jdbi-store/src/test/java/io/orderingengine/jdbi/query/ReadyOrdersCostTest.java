package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.StatementRecorder;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.value.PageRequest;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests that a shop without a shortage or incoming units does not search for waiting orders. */
class ReadyOrdersCostTest {
  private final AtomicInteger queries = new AtomicInteger();

  /** Counts the statements that name a table, and not those that prepare the session. */
  private StatementRecorder recorder(TestDatabase database) throws SQLException {
    return new StatementRecorder(
        database.dataSource().getConnection(),
        new StatementRecorder.Listener() {
          @Override
          public void seen(String sql, List<StatementRecorder.RecordedParameter> arguments) {
            queries.addAndGet(sql.contains(database.prefix()) ? 1 : 0);
          }
        });
  }

  @OnEachDatabase
  void readyOrdersTakeOneStatementMoreThanAPlainPage(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        var recorder = recorder(database);
        var shop = new MugShopFixture(database.store(recorder.dataSource()).build())) {
      Orders orders = shop.engine.orders();
      shop.buy().orElseThrow();
      shop.buy().orElseThrow();
      shop.engine.catalog().setStockOnHand(shop.mug, 2).orElseThrow();
      shop.engine.catalog().adjustStock(shop.mug, 1).orElseThrow();
      OrderQuery query = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
      PageRequest page = PageRequest.oldestFirst(1);

      queries.set(0);
      OrderId first = orders.page(query, page).items().get(0).id();
      int plain = queries.getAndSet(0);

      assertThat(orders.readyToShip(query, page).items()).hasSize(1);
      assertThat(queries.getAndSet(0)).isEqualTo(plain + 1);
      assertThat(orders.waitingForStock(List.of(first))).isEmpty();
      assertThat(queries).hasValue(1);
    }
  }
}
