package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what UPGRADING.md says about top-ups and a process of version 13. */
@Tag("everything")
class TopUpsDuringUpgradeTest {
  private static final Money AMOUNT = Money.of(900);

  private final DataSource database = DatabaseKind.H2.newDatabase();

  @Test
  void topUpThatVersion13HasSoldIsListedAndCanBeCredited() throws Exception {
    Order topUp;
    try (OrderingEngine engine = open(database)) {
      UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
      topUp = engine.balances().placeTopUp(ada, AMOUNT, "k").orElseThrow();
    }

    assertThat(onVersion13()).containsExactly("AWAITING_SHIPMENT");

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

  @Test
  void version13ListsACreditedTopUpAndIgnoresItsRepeatedWebhook() throws Exception {
    OrderId id;
    try (OrderingEngine engine = open(database)) {
      UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
      id = engine.balances().placeTopUp(ada, AMOUNT, "k").orElseThrow().id();
      engine.payments().record(id, PaymentEvent.received("pi", AMOUNT)).orElseThrow();
    }

    assertThat(onVersion13()).containsExactly("CANCELLED");

    try (OrderingEngine engine = open(database)) {
      assertThat(engine.payments().pendingRefunds(id)).isEmpty();
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @Test
  void documentedStatementStopsOnlyOlderVersions() throws Exception {
    open(database).close();
    String sql =
        Files.readAllLines(Path.of("../../UPGRADING.md")).stream()
            .filter(line -> line.contains("VALUES (14, "))
            .findAny()
            .orElseThrow();

    Jdbi.create(database).useHandle(handle -> handle.execute(sql));

    assertThatThrownBy(this::onVersion13).hasStackTraceContaining("use a newer library");
    open(database).close();
  }

  private List<String> onVersion13() throws Exception {
    return ReleasedJarsClassLoader.run(
        CompatibleRelease.VERSION_13.folder, PayAll.class, database, () -> {});
  }

  private static OrderingEngine open(DataSource database) {
    Schema.in(database).migrate();
    return OrderingEngine.builder().store(JdbiStore.of(database).build()).build();
  }

  /** Records the payment of every order without migrating first, and returns the orders' states. */
  public static final class PayAll implements BiFunction<DataSource, Runnable, List<String>> {
    @Override
    public List<String> apply(DataSource database, Runnable upgrade) {
      try (OrderingEngine engine =
          OrderingEngine.builder().store(JdbiStore.of(database).build()).build()) {
        var payment = PaymentEvent.received("pi", Money.of(900));
        return engine.orders().page(OrderQuery.all(), PageRequest.oldestFirst(9)).items().stream()
            .map(
                order -> engine.payments().record(order.id(), payment).orElseThrow().state().name())
            .toList();
      }
    }
  }
}
