package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;

/**
 * Tests a store that joins the transactions of the application's {@link Jdbi}. The application
 * needs no ThreadLocal for this.
 */
class JoinedJdbiHandleTest {
  private final List<String> executed = new CopyOnWriteArrayList<>();
  private final List<String> failed = new CopyOnWriteArrayList<>();
  private TestDatabase database;
  private OrderingStore verificationStore;
  private Jdbi jdbi;
  private MugShopFixture shop;

  private void open(DatabaseKind kind) {
    database = kind.take();
    verificationStore = database.open();
    jdbi = Jdbi.create(database.dataSource());
    jdbi.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logAfterExecution(StatementContext context) {
            executed.add(context.getRenderedSql());
          }

          @Override
          public void logException(StatementContext context, SQLException failure) {
            failed.add(context.getRenderedSql());
          }
        });
    JdbiStoreBuilder joining = JdbiStore.of(database.dataSource()).joining(jdbi);
    shop =
        new MugShopFixture(joining.tablePrefix(database.prefix()).build(), Duration.ofSeconds(10));
  }

  @AfterEach
  void close() throws SQLException {
    shop.close();
    verificationStore.close();
    database.close();
  }

  private boolean isCommitted(Order order) {
    return CompletableFuture.supplyAsync(() -> shop.engine.orders().find(order.id()))
        .join()
        .isPresent();
  }

  @OnEachDatabase
  void handleOfCallingThreadIsJoined(DatabaseKind kind) {
    open(kind);
    try (Handle handle = jdbi.open()) {
      handle.begin();
      Order undone = shop.buy().orElseThrow();
      assertThat(isCommitted(undone)).as("before the application commits").isFalse();
      handle.rollback();
      assertThat(isCommitted(undone)).as("after the application's rollback").isFalse();

      handle.begin();
      Order kept = shop.buy().orElseThrow();
      handle.commit();
      assertThat(isCommitted(kept)).as("after the application's commit").isTrue();
    }
  }

  @OnEachDatabase
  void handleWithoutTransactionIsNotJoined(DatabaseKind kind) {
    open(kind);
    Order order = jdbi.withHandle(handle -> shop.buy().orElseThrow());
    assertThat(isCommitted(order)).isTrue();
    assertThat(isCommitted(shop.buy().orElseThrow())).as("once the handle is closed").isTrue();
  }

  /**
   * With auto-commit off, JDBI's {@code withHandle} never commits, so the writes of a command
   * inside it would be lost.
   */
  @OnEachDatabase(DatabaseKind.H2)
  void poolWithoutAutoCommitIsRefused(DatabaseKind kind) {
    open(kind);
    try (var manual = new HikariDataSource()) {
      manual.setDataSource(database.unpooled());
      manual.setAutoCommit(false);

      assertThatIllegalStateException()
          .isThrownBy(JdbiStore.of(manual).joining(Jdbi.create(manual))::build)
          .withMessageContainingAll("turn autoCommit on", "HostConnection.tracking");
    }
  }

  @OnEachDatabase
  void innermostTransactionIsJoined(DatabaseKind kind) {
    open(kind);
    try (Handle outer = jdbi.open()) {
      outer.begin();
      Order order;
      try (Handle inner = jdbi.open()) {
        inner.begin();
        order = shop.buy().orElseThrow();
        inner.commit();
      }
      assertThat(isCommitted(order)).isTrue();
      outer.rollback();
    }
  }

  @OnEachDatabase
  void handleClosedByAnotherThreadIsNotJoined(DatabaseKind kind) {
    open(kind);
    Handle handle = jdbi.open();
    handle.begin();
    CompletableFuture.runAsync(
            () -> {
              handle.rollback();
              handle.close();
            })
        .join();
    assertThat(isCommitted(shop.buy().orElseThrow())).isTrue();
  }

  @OnEachDatabase
  void sqlLoggerReceivesStatementsFromTheStore(DatabaseKind kind) {
    open(kind);
    MugShopFixture uncached = shop.withEmptyRowCache();
    executed.clear();
    uncached.buy().orElseThrow();
    assertThat(executed)
        .as("one to read and one to commit")
        .hasSizeGreaterThanOrEqualTo(2)
        .anySatisfy(sql -> assertThat(sql).contains("SELECT", database.prefix() + "balance"))
        .anySatisfy(
            sql -> assertThat(sql).contains("INSERT INTO " + database.prefix() + "order", "COMMIT"))
        .noneSatisfy(sql -> assertThat(sql).contains("Ada"));
    assertThat(failed).isEmpty();

    executed.clear();
    jdbi.useTransaction(handle -> shop.buy().orElseThrow());
    assertThat(executed)
        .as("in the application's transaction")
        .anyMatch(sql -> sql.contains("SAVEPOINT"));
  }
}
