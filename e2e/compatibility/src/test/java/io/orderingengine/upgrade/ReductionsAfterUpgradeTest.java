package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.Orders;
import io.orderingengine.value.Money;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rows that a rollback to version 12 has left in orders with reductions. */
@Tag("everything")
class ReductionsAfterUpgradeTest {
  @Test
  void reductionThatVersion12DidNotDeductIsDeductedLaterOrAudited() {
    try (OrderingEngine engine = open(StoredShop.load("v12/reductions"))) {
      Orders orders = engine.orders();
      Function<String, OrderDetails> details =
          name -> orders.details(orders.findByExternalId(name).orElseThrow().id()).orElseThrow();

      assertThat(details.apply("cancelled").creditNotes())
          .map(note -> note.amount() + "/" + note.tax().tax())
          .containsExactly("200/40", "2300/360");
      assertThat(details.apply("one").lines().get(0).refundable()).isEqualTo(Money.of(800));
      assertThat(details.apply("both").order().refundedAmount()).isEqualTo(Money.of(2_200));
      assertThat(engine.audit().drifts())
          .containsExactly(
              new Drift(
                  "undeducted reduction of order item",
                  details.apply("both").order().items().get(0).id(),
                  200,
                  0));
    }
  }

  private static OrderingEngine open(DataSource database) {
    Schema.in(database).migrate();
    return OrderingEngine.builder()
        .manualMaintenance()
        .clock(StoredShop.EVENING)
        .store(JdbiStore.of(database).build())
        .events(true)
        .build();
  }
}
