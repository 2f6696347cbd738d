package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.StoreWarningCollector;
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

/** A host that uses JDBI hands over its {@link Jdbi}, and keeps nothing in a ThreadLocal. */
class JoinedJdbiHandleTest {
  private final List<String> executed = new CopyOnWriteArrayList<>();
  private final List<String> failed = new CopyOnWriteArrayList<>();
  private TestDatabase database;
  private OrderingStore books;
  private Jdbi jdbi;
  private MugShopFixture shop;

  private void open(DatabaseKind kind) {
    database = kind.take();
    books = database.open();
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
    books.close();
    database.close();
  }

  private boolean isKept(Order order) {
    return CompletableFuture.supplyAsync(() -> shop.engine.orders().find(order.id()))
        .join()
        .isPresent();
  }

  @OnEachDatabase
  void aCommandJoinsTheHandleThatItsThreadHasOpened(DatabaseKind kind) {
    open(kind);
    try (Handle handle = jdbi.open()) {
      handle.begin();
      Order undone = shop.buy().orElseThrow();
      assertThat(isKept(undone)).as("before the host commits").isFalse();
      handle.rollback();
      assertThat(isKept(undone)).as("after the host's rollback").isFalse();

      handle.begin();
      Order kept = shop.buy().orElseThrow();
      handle.commit();
      assertThat(isKept(kept)).as("after the host's commit").isTrue();
    }
  }

  @OnEachDatabase
  void aHandleWithoutATransactionIsNotJoined(DatabaseKind kind) {
    open(kind);
    Order order = jdbi.withHandle(handle -> shop.buy().orElseThrow());
    assertThat(isKept(order)).isTrue();
    assertThat(isKept(shop.buy().orElseThrow())).as("once the handle is closed").isTrue();
  }

  /** JDBI never commits there, so a command in {@code withHandle} would be lost. */
  @OnEachDatabase(DatabaseKind.H2)
  void aPoolWithoutAutoCommitIsWarnedAbout(DatabaseKind kind) {
    open(kind);
    try (var manual = new HikariDataSource();
        var warnings = new StoreWarningCollector()) {
      manual.setDataSource(database.unpooled());
      manual.setAutoCommit(false);
      JdbiStore.of(database.dataSource()).joining(jdbi).build().close();
      assertThat(warnings.containing("handle.commit()")).isEmpty();
      JdbiStore.of(manual).joining(Jdbi.create(manual)).build().close();
      assertThat(warnings.containing("handle.commit()")).hasSize(1);
    }
  }

  @OnEachDatabase
  void theNewestTransactionIsJoined(DatabaseKind kind) {
    open(kind);
    try (Handle outer = jdbi.open()) {
      outer.begin();
      Order order;
      try (Handle inner = jdbi.open()) {
        inner.begin();
        order = shop.buy().orElseThrow();
        inner.commit();
      }
      assertThat(isKept(order)).isTrue();
      outer.rollback();
    }
  }

  @OnEachDatabase
  void anotherThreadMayCloseTheHandle(DatabaseKind kind) {
    open(kind);
    Handle handle = jdbi.open();
    handle.begin();
    CompletableFuture.runAsync(
            () -> {
              handle.rollback();
              handle.close();
            })
        .join();
    assertThat(isKept(shop.buy().orElseThrow())).isTrue();
  }

  @OnEachDatabase
  void itsLoggerSeesTheStatementsOfTheStore(DatabaseKind kind) {
    open(kind);
    MugShopFixture forgetful = shop.forgetful();
    executed.clear();
    forgetful.buy().orElseThrow();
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
    assertThat(executed).as("in the host's transaction").anyMatch(sql -> sql.contains("SAVEPOINT"));
  }
}
