package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rows that a version 13 process has left in top-ups. */
@Tag("everything")
class TopUpsAfterUpgradeTest {
  private static final Money AMOUNT = Money.of(900);

  @Test
  void topUpThatVersion13HasSoldIsListedAndCanBeCredited() {
    DataSource database = StoredShop.load("v13/sold-top-up");
    try (OrderingEngine engine = open(database)) {
      Order topUp =
          engine.orders().find(OrderId.of(StoredShop.orders(database).get(0))).orElseThrow();

      assertThat(engine.audit().drifts())
          .containsExactly(
              new Drift(
                  "top-up that an older process recorded as a sale, in order",
                  topUp.id().value(),
                  900,
                  0));
      engine.orders().asStoreCredit().cancel(topUp.id()).orElseThrow();
      assertThat(engine.balances().find(topUp.userId()).orElseThrow().amount()).isEqualTo(AMOUNT);
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  /** Operators have inserted this version before their first top-up. */
  @Test
  void tablesThatAnOperatorClosedToOlderVersionsOpen() {
    DataSource database = DatabaseKind.H2.newDatabase();
    open(database).close();
    TestSql.execute(
        database,
        "INSERT INTO ordering_schema_version (version, installed_at) VALUES (14, CURRENT_TIMESTAMP)");

    try (OrderingEngine engine = open(database)) {
      assertThat(engine.users().register(NewUser.named("Ada")).isAccepted()).isTrue();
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
