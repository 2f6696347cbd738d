package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.event.EventType;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests that commands in the application's transactions follow another process's switches. */
class JoinedShopSwitchesTest {
  @OnEachDatabase
  void nextTransactionWritesItsEventAndCountsItsSale(DatabaseKind kind) {
    try (TestDatabase database = kind.take()) {
      DataSource pool = database.dataSource();
      var transactions = new TransactionTemplate(new DataSourceTransactionManager(pool));
      var host = HostConnection.tracking(() -> TransactionFramework.currentSpringConnection(pool));
      try (var web = new MugShopFixture(database.store(pool).joining(host).build())) {
        transactions.executeWithoutResult(status -> web.buy().orElseThrow());

        try (OrderingEngine worker =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(database.store(pool).build())
                .events(true)
                .bestSellers(true)
                .build()) {
          transactions.executeWithoutResult(status -> web.buy().orElseThrow());

          assertThat(web.store.queries().chunk(Table.EVENTS, 0, 9))
              .map(EventRow::type)
              .containsExactly(EventType.ORDER_PAID);
          assertThat(worker.catalog().bestSellers(Duration.ofDays(1), 5))
              .map(BestSeller::units)
              .containsExactly(1L);
        }
      }
    }
  }
}
