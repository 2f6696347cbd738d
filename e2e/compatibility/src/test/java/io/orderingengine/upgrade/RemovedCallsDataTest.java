package io.orderingengine.upgrade;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static io.orderingengine.testing.OutcomeAssert.assertThatOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that today's calls finish the open work in rows that only removed calls could write. Each
 * order costs 1,000, and {@code released/README.md} describes the orders by their external ids.
 */
@Tag("everything")
class RemovedCallsDataTest {
  private static final Path DUMPS = Path.of("released", "v15", "removed-calls");
  private static final Duration KEY_LIFETIME = Duration.ofDays(1);
  private static final Money REFUND = Money.of(300);

  private final SettableClock clock =
      SettableClock.at(SampleShopData.OPENED.plus(Duration.ofMinutes(2)));
  private final List<RefundRequest> sent = new CopyOnWriteArrayList<>();
  private HikariDataSource database;
  private OrderingEngine engine;

  private void open(DatabaseKind kind) throws IOException {
    database = TestDatabase.pool(kind.newDatabase());
    SqlDump.load(database, Files.readString(ReleasedDataTest.dump(DUMPS, kind)));
    Schema.in(database).migrate();
    engine = SampleShopData.engine(database, clock);
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @AfterEach
  void auditAndClose() {
    try {
      assertThat(engine.audit().drifts()).isEmpty();
    } finally {
      engine.close();
      database.close();
    }
  }

  @OnEachDatabase({H2, POSTGRESQL, MARIADB, MYSQL})
  void handlerSendsEachOwedRefundOnceUnderItsOriginalKey(DatabaseKind kind) throws IOException {
    open(kind);

    sendRefunds();
    assertThat(sent)
        .as("while the claim lasts")
        .extracting(RefundRequest::paymentId, RefundRequest::amount)
        .containsExactlyInAnyOrder(
            tuple("card-late", Money.of(1_000)),
            tuple("card-wrong-amount", Money.of(400)),
            tuple("card-pending", REFUND));

    clock.advance(Duration.ofMinutes(10));
    sendRefunds();
    assertThat(sent)
        .hasSize(4)
        .extracting(RefundRequest::paymentId, RefundRequest::amount, RefundRequest::key)
        .contains(
            tuple("card-pending", REFUND, originalKey("pending")),
            tuple("card-claimed", REFUND, originalKey("claimed")));
    assertThat(pendingRefunds()).isEmpty();
  }

  @OnEachDatabase(
      value = {H2, POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void claimedRefundNeedsAnOperatorOnceTheProviderHasForgottenItsKey(DatabaseKind kind)
      throws IOException {
    open(kind);
    clock.advance(KEY_LIFETIME.plusHours(1));

    sendRefunds();

    assertThat(sent)
        .extracting(RefundRequest::paymentId)
        .containsExactlyInAnyOrder("card-late", "card-wrong-amount", "card-pending");
    assertThat(pendingRefunds())
        .extracting(PendingRefund::paymentId, PendingRefund::status)
        .containsExactly(tuple("card-claimed", PendingRefund.Status.NEEDS_OPERATOR));

    record("claimed", PaymentEvent.refunded("card-claimed", "re-1", REFUND));
    sendRefunds();

    assertThat(pendingRefunds()).isEmpty();
    assertThat(sent).hasSize(3);
  }

  @Test
  void owedRefundsArePaidManuallyWithoutHandler() throws IOException {
    open(H2);
    clock.advance(Duration.ofMinutes(10));
    assertThat(pendingRefunds())
        .extracting(PendingRefund::paymentId)
        .containsExactlyInAnyOrder(
            "card-late", "card-wrong-amount", "card-pending", "card-claimed");

    pendingRefunds()
        .forEach(refund -> engine.payments().recordManualRefund(refund.id()).orElseThrow());

    assertThat(pendingRefunds()).isEmpty();
  }

  @OnEachDatabase({H2, POSTGRESQL, MARIADB, MYSQL})
  void refusedPaymentLeadsToItsOrderButNeverPaysIt(DatabaseKind kind) throws IOException {
    open(kind);

    for (String name : List.of("late-untracked", "late", "wrong-amount")) {
      assertThat(engine.orders().findByPaymentReference("card-" + name))
          .map(Order::id)
          .contains(id(name));
    }
    assertThat(
            record("wrong-amount", PaymentEvent.received("card-wrong-amount", Money.of(400)))
                .toPay())
        .isEqualTo(Money.of(1_000));
    assertThat(record("wrong-amount", PaymentEvent.received("card-2", Money.of(1_000))).state())
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(owed("wrong-amount")).containsExactly(Money.of(400));
  }

  @Test
  void refundWithoutIdCountsOnceWhenTheProviderReportsIt() throws IOException {
    open(H2);

    for (String name : List.of("untracked", "done")) {
      record(name, PaymentEvent.refunded("card-" + name, "re-" + name, REFUND));
      engine.orders().cancel(id(name)).orElseThrow();
      assertThat(owed(name)).as(name).containsExactly(Money.of(700));
    }
    Order late =
        record(
            "late-untracked",
            PaymentEvent.refunded("card-late-untracked", "re-late", Money.of(1_000)));
    assertThat(late.toPay()).isEqualTo(Money.ZERO);
    assertThat(owed("late-untracked")).isEmpty();
  }

  @Test
  void untypedEventIsDueUntilItIsRecordedAsARefund() throws IOException {
    open(H2);
    assertThat(order("untyped").toPay()).isEqualTo(Money.of(400));

    Order typed =
        record("untyped", PaymentEvent.refunded("card-untyped", "re-untyped", Money.of(400)));

    assertThat(typed.toPay()).isEqualTo(Money.ZERO);
    engine.orders().cancel(typed.id()).orElseThrow();
    assertThat(owed("untyped")).containsExactly(Money.of(600));
  }

  @Test
  void keyOfCheckoutWithExpectedTotalCreatesNoSecondOrder() throws IOException {
    open(H2);
    Order placed = order("expected-total");
    Checkout cart = Checkout.by(placed.userId()).item(placed.items().get(0).optionId(), 1);

    assertThat(engine.orders().place(cart.externalId("plain-key"), "plain-key").wasReplayed())
        .isTrue();
    assertThatOutcome(engine.orders().place(cart.externalId("expected-total"), "expected-total"))
        .isRejectedWith(KeyReused.class);
    assertThat(record("expected-total", PaymentEvent.received("card-1", Money.of(1_000))).state())
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  private Order order(String name) {
    return engine.orders().findByExternalId(name).orElseThrow();
  }

  private OrderId id(String name) {
    return order(name).id();
  }

  private Order record(String name, PaymentEvent event) {
    return engine.payments().record(id(name), event).orElseThrow();
  }

  private String originalKey(String name) {
    return engine.orders().metadata(id(name)).get("refund-key");
  }

  private List<Money> owed(String name) {
    return engine.payments().pendingRefunds(id(name)).stream().map(PendingRefund::amount).toList();
  }

  private List<PendingRefund> pendingRefunds() {
    return engine.payments().pendingRefunds(PageRequest.oldestFirst(10)).items();
  }

  private void sendRefunds() {
    var handler =
        new RefundHandler() {
          @Override
          public String refund(RefundRequest request) {
            sent.add(request);
            return "re-" + request.key();
          }

          @Override
          public Duration keyLifetime() {
            return KEY_LIFETIME;
          }
        };
    MaintenanceSettings.of(engine.maintenance()).refundHandler(handler);
    var unused = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
  }
}
