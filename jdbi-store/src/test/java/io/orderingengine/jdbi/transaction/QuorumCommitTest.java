package io.orderingengine.jdbi.transaction;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests that no call reports an order that a synchronous standby lacks. PostgreSQL shows such an
 * order once the commit's wait for the standby is interrupted. Starts its own server.
 */
@Tag("everything")
class QuorumCommitTest {
  private static final String KEY = "cart-17";
  private static final String TERMINATE = "pg_terminate_backend";
  private static final String CANCEL = "pg_cancel_backend";

  private static HangingCommitServer hanging;

  private final AtomicBoolean repeatsCommit = new AtomicBoolean();
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final String prefix = TestDatabase.newPrefix();
  private HikariDataSource pool;
  private MugShopFixture shop;

  @BeforeAll
  static void start() throws Exception {
    hanging = new HangingCommitServer();
  }

  @AfterAll
  static void stop() throws Exception {
    hanging.close();
  }

  @BeforeEach
  void open() {
    TestDatabase.createTables(hanging.server.dataSource(), prefix);
    DataSource repeating =
        JdbcProxy.statements(
            hanging.server.dataSource(),
            (sql, proceed) -> {
              sent.add(sql);
              if (sql.endsWith("COMMIT") && repeatsCommit.getAndSet(false)) {
                proceed.call();
              }
              return proceed.call();
            });
    pool = TestDatabase.pool(repeating);
    shop =
        new MugShopFixture(
            JdbiStore.of(pool)
                .tablePrefix(prefix)
                .lockTimeout(Duration.ofSeconds(10))
                .outcomeTimeout(Duration.ofMillis(1))
                .joining(tracking(() -> TransactionFramework.currentSpringConnection(pool)))
                .build());
  }

  @AfterEach
  void close() throws Exception {
    hanging.releaseCommits();
    shop.close();
    pool.close();
  }

  /** Starts a checkout, and interrupts its wait for the standby. */
  private CompletableFuture<Outcome<Order>> buyAndEndWait(String function) throws Exception {
    return callAndEndWait(() -> shop.buy(KEY), function);
  }

  private CompletableFuture<Outcome<Order>> callAndEndWait(
      Supplier<Outcome<Order>> call, String function) throws Exception {
    hanging.hangCommits();
    CompletableFuture<Outcome<Order>> outcome = inBackground(call);
    assertWaits(outcome);
    hanging.endWait(function);
    return outcome;
  }

  private void leaveUnreplicatedOrder() throws Exception {
    leaveUnreplicated(() -> shop.buy(KEY));
  }

  private void leaveUnreplicated(Supplier<Outcome<Order>> call) throws Exception {
    CompletableFuture<Outcome<Order>> outcome = callAndEndWait(call, TERMINATE);
    Waits.await("the call waits again")
        .until(() -> outcome.isDone() || hanging.hangingCommits() > 0);
    if (!outcome.isDone()) {
      hanging.endWait(TERMINATE);
    }
    Waits.await("the call has ended").until(outcome::isDone);
    assertThat(MugShopFixture.orders(shop.store)).as("visible orders").hasSize(2);
  }

  private static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
    return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
  }

  private static void assertWaits(CompletableFuture<?> call) throws Exception {
    Waits.await("the call waits or ends")
        .until(() -> call.isDone() || hanging.hangingCommits() > 0);
    assertThat(call).as("the call, while the standby is missing").isNotDone();
  }

  private static <T> T afterStandbyReturns(CompletableFuture<T> call) throws Exception {
    assertWaits(call);
    hanging.releaseCommits();
    return call.get();
  }

  private void assertSoldAfterStandbyReturns(CompletableFuture<Outcome<Order>> call)
      throws Exception {
    assertThat(afterStandbyReturns(call).rejection()).isEmpty();
    shop.assertSold(shop.store, 1);
  }

  private <T> T inTransaction(boolean isReadOnly, Supplier<T> call) {
    var transactions = new TransactionTemplate(new DataSourceTransactionManager(pool));
    transactions.setReadOnly(isReadOnly);
    return transactions.execute(status -> call.get());
  }

  /** Restarts the shop as a new role, after running {@code setup} with the role's name. */
  private void restartAsRole(String setup) {
    String role = prefix + "clerk";
    TestSql.execute(
        pool,
        "CREATE ROLE " + role + " LOGIN",
        "GRANT ALL ON ALL TABLES IN SCHEMA public TO " + role,
        "GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO " + role,
        setup.formatted(role));
    String url = hanging.server.url().replace("user=postgres", "user=" + role);
    shop.close();
    shop = shop.restartedWith(JdbiStore.of(DatabaseKind.at(url)).tablePrefix(prefix).build());
    shop.engine.balances().topUp(shop.user, Money.of(1)).orElseThrow(); // reserves ids and a marker
  }

  private void warnAboutEachOrder() {
    TestSql.execute(
        pool,
        "CREATE OR REPLACE FUNCTION warn() RETURNS trigger LANGUAGE plpgsql"
            + " AS $$ BEGIN RAISE WARNING 'an order'; RETURN NEW; END $$",
        "CREATE CONSTRAINT TRIGGER warns AFTER INSERT ON "
            + prefix
            + "order INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION warn()");
  }

  private Optional<Order> findByKey() {
    return shop.engine.orders().forUser(shop.user).findByKey(KEY);
  }

  @Test
  void checkoutWaitsAgainAfterItsSessionIsTerminated() throws Exception {
    assertSoldAfterStandbyReturns(buyAndEndWait(TERMINATE));
  }

  @Test
  void checkoutWaitsAgainAfterItsWaitIsCancelled() throws Exception {
    assertSoldAfterStandbyReturns(buyAndEndWait(CANCEL));
  }

  @Test
  void cancelledWaitIsNoticedIfTheRoleHidesWarnings() throws Exception {
    restartAsRole("ALTER ROLE %s SET client_min_messages = error");
    assertSoldAfterStandbyReturns(buyAndEndWait(CANCEL));
  }

  @Test
  void cancelledWaitIsNoticedAfterATriggersWarning() throws Exception {
    warnAboutEachOrder();
    assertSoldAfterStandbyReturns(buyAndEndWait(CANCEL));
  }

  @Test
  void triggersWarningIsNoCancelledWait() throws Exception {
    warnAboutEachOrder();
    hanging.hangCommits();
    sent.clear();
    assertThat(afterStandbyReturns(inBackground(shop::buy)).rejection()).isEmpty();
    assertThat(sent).filteredOn(sql -> sql.contains("commit_marker")).hasSize(1);
  }

  @Test
  void missingRightToWaitIsNamed() throws Exception {
    restartAsRole(
        "REVOKE EXECUTE ON FUNCTION pg_logical_emit_message(boolean, text, text, boolean) FROM PUBLIC, %s");
    shop.buy(KEY).orElseThrow();
    hanging.hangCommits();
    assertThatThrownBy(() -> shop.buy(KEY))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("EXECUTE on pg_logical_emit_message");
  }

  @ParameterizedTest
  @ValueSource(strings = {"accept", "record"})
  void repeatedCommandWithoutAKeyWaits(String command) throws Exception {
    try (var engine = OrderingEngine.builder().manualMaintenance().store(shop.store).build()) {
      Orders orders = engine.orders();
      Order order = orders.place(Checkout.by(shop.user).item(shop.mug, 1)).orElseThrow();
      Supplier<Outcome<Order>> call =
          () ->
              command.equals("accept")
                  ? orders.acceptUnpaid(order.id())
                  : TestPayments.receive(engine, order.id(), "pi_1", order.toPay().amount());
      leaveUnreplicated(call);
      assertThat(afterStandbyReturns(inBackground(call)).rejection()).isEmpty();
    }
  }

  @Test
  void transactionWithRepeatedCommandWaitsAtItsCommit() throws Exception {
    Orders orders = shop.engine.orders();
    Order order = orders.place(Checkout.by(shop.user).item(shop.mug, 1)).orElseThrow();
    Supplier<Outcome<Order>> call = () -> orders.acceptUnpaid(order.id());
    leaveUnreplicated(call);
    assertThat(afterStandbyReturns(inBackground(() -> inTransaction(false, call))).rejection())
        .isEmpty();
  }

  @Test
  void commitThatWasSentTwiceWaitsAgain() throws Exception {
    repeatsCommit.set(true);
    assertSoldAfterStandbyReturns(buyAndEndWait(CANCEL));
  }

  @Test
  void retryWaits() throws Exception {
    leaveUnreplicatedOrder();
    assertSoldAfterStandbyReturns(inBackground(() -> shop.buy(KEY)));
  }

  @Test
  void asyncRetryWaits() throws Exception {
    leaveUnreplicatedOrder();
    Checkout cart = Checkout.by(shop.user).item(shop.mug, 1);
    assertSoldAfterStandbyReturns(
        shop.engine.orders().checkoutAsync(cart, KEY).toCompletableFuture());
  }

  @Test
  void repeatedPaymentEventWaits() throws Exception {
    Order order =
        shop.engine.orders().place(Checkout.by(shop.user).item(shop.mug, 1)).orElseThrow();
    PaymentEvent payment = PaymentEvent.received("pi_1", order.toPay());
    Supplier<Outcome<Order>> webhook = () -> shop.engine.payments().record(order.id(), payment);
    leaveUnreplicated(webhook);
    assertThat(afterStandbyReturns(inBackground(webhook)).wasReplayed()).isTrue();
  }

  @Test
  void outcomeOfRetryIsUnknownIfItsWaitIsInterrupted() throws Exception {
    leaveUnreplicatedOrder();
    for (String function : List.of(TERMINATE, CANCEL)) {
      CompletableFuture<Outcome<Order>> retry = inBackground(() -> shop.buy(KEY));
      assertWaits(retry);
      hanging.endWait(function);
      assertThatThrownBy(retry::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void transactionWithRetryWaitsAtItsCommit() throws Exception {
    leaveUnreplicatedOrder();
    assertSoldAfterStandbyReturns(inBackground(() -> inTransaction(false, () -> shop.buy(KEY))));
  }

  @Test
  void findByKeyWaits() throws Exception {
    leaveUnreplicatedOrder();
    assertThat(afterStandbyReturns(inBackground(this::findByKey))).isPresent();
  }

  @Test
  void readOnlyTransactionWithFindByKeyWaitsAtItsCommit() throws Exception {
    leaveUnreplicatedOrder();
    assertThat(afterStandbyReturns(inBackground(() -> inTransaction(true, this::findByKey))))
        .isPresent();
  }

  @Test
  void rejectionQuoteAndUnusedKeyDoNotWait() throws Exception {
    hanging.hangCommits();
    assertThat(shop.buyTooMany().rejection()).isPresent();
    assertThat(shop.engine.orders().quote(Checkout.by(shop.user).item(shop.mug, 1))).isNotNull();
    assertThat(findByKey()).isEmpty();
  }

  @Test
  void retrySendsNoBarrierWithoutSynchronousStandbys() {
    shop.buy(KEY).orElseThrow();
    assertThat(shop.buy(KEY).wasReplayed()).isTrue();
    assertThat(findByKey()).isPresent();
    assertThat(sent).noneMatch(sql -> sql.contains("pg_logical_emit_message"));
  }
}
