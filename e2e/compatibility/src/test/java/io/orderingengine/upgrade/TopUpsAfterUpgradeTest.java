package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rows that a version 13 process has left in top-ups. */
@Tag("everything")
class TopUpsAfterUpgradeTest {
  private static final Money AMOUNT = Money.of(900);

  private final DataSource database = DatabaseKind.H2.newDatabase();

  @Test
  void topUpThatVersion13HasSoldIsListedAndCanBeCredited() {
    Order topUp;
    try (OrderingEngine engine = open(database)) {
      UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
      topUp = engine.balances().placeTopUp(ada, AMOUNT, "k").orElseThrow();
    }

    assertThat(Release.VERSION_13.run(PayAll.class, database)).containsExactly("AWAITING_SHIPMENT");

    try (OrderingEngine engine = open(database)) {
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
    return AnyRelease.builder().store(JdbiStore.of(database).build()).build();
  }

  /** Records the payment of every order without migrating first, and returns the orders' states. */
  public static final class PayAll implements Function<DataSource, List<String>> {
    @Override
    public List<String> apply(DataSource database) {
      try (OrderingEngine engine =
          AnyRelease.builder().store(JdbiStore.of(database).build()).build()) {
        var payment = PaymentEvent.received("pi", Money.of(900));
        return engine.orders().page(OrderQuery.all(), PageRequest.oldestFirst(9)).items().stream()
            .map(
                order -> engine.payments().record(order.id(), payment).orElseThrow().state().name())
            .toList();
      }
    }
  }
}
