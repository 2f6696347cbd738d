package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.value.PageRequest;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests the rows that a version 14 process has left in an option with incoming units. */
@Tag("everything")
class PreOrdersAfterUpgradeTest {

  @OnEachDatabase
  void arrivalThatVersion14AddedToIncomingUnitsCanBeWithdrawn(DatabaseKind kind) {
    try (OrderingEngine engine = open(StoredShop.load("v14/arrival", kind))) {
      ProductOptionId lp =
          engine.catalog().page(PageRequest.oldestFirst(1)).items().get(0).onlyOption().id();

      assertThat(engine.catalog().stockLevel(lp)).contains(new StockLevel(lp, 10, 10, 10, 0));
      assertThat(engine.audit().drifts()).isEmpty();
      engine.catalog().adjustIncoming(lp, -10, "repair").orElseThrow();
      assertThat(engine.catalog().stockLevel(lp)).contains(new StockLevel(lp, 10, 10, 0, 0));
    }
  }

  private static OrderingEngine open(DataSource database) {
    Schema.in(database).migrate();
    return OrderingEngine.builder()
        .manualMaintenance()
        .clock(StoredShop.EVENING)
        .store(JdbiStore.of(database).build())
        .build();
  }
}
