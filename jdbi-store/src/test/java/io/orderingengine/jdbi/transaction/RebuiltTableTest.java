package io.orderingengine.jdbi.transaction;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.jdbi.joined.TransactionalShopFixture;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Tests calls that overlap a table rebuild, as during an upgrade or {@code OPTIMIZE TABLE}. InnoDB
 * fails a read with error 1412 if the table was rebuilt after the transaction took its snapshot.
 */
@Tag("everything")
class RebuiltTableTest {
  private TransactionalShopFixture shop;
  private Checkout cart;
  private Order order;

  private void open(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    cart = Checkout.by(shop.user(1_000)).item(shop.option(10).id(), 1);
    order = shop.otherProcess.orders().checkout(cart).orElseThrow();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void commandIsRetried(DatabaseKind kind) throws Exception {
    open(kind);
    duringRebuild("balance", this::checkout);
    assertThat(shop.rows(Table.ORDERS)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void queryIsRetried(DatabaseKind kind) throws Exception {
    open(kind);
    Callable<Object> history = () -> shop.engine.orders().history(order.id());
    assertThat(duringRebuild("order_change", history)).isEqualTo(history.call());
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void reportIsRetried(DatabaseKind kind) throws Exception {
    open(kind);
    shop.otherProcess.orders().refundGoodwill(order.id(), Money.of(1)).orElseThrow();
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    Callable<?> report =
        () -> shop.engine.reports().totals(today.minusDays(1), today, ZoneOffset.UTC);
    assertThat(duringRebuild("order_change", report)).isEqualTo(report.call());
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void auditIsRestarted(DatabaseKind kind) throws Exception {
    open(kind);
    assertThat(duringRebuild("balance", shop.engine::audit).drifts()).isEmpty();
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void joinedCommandLosesTransactionAndCanBeRetried(DatabaseKind kind) {
    open(kind);
    assertRebuildLosesTransaction("balance", this::checkout);
    shop.inTransaction(this::checkout);
    assertThat(shop.rows(Table.ORDERS)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void joinedQueryLosesTransaction(DatabaseKind kind) {
    open(kind);
    assertRebuildLosesTransaction("order_item", () -> shop.engine.orders().find(order.id()));
  }

  private Order checkout() {
    return shop.engine.orders().checkout(cart).orElseThrow();
  }

  /** Asserts that an earlier write is undone, even if the application goes on to commit. */
  private void assertRebuildLosesTransaction(String table, Callable<?> call) {
    shop.after(
        () -> TestSql.execute(shop.tables.unpooled(), rebuild(table)),
        () -> {
          shop.jdbc.update("UPDATE " + shop.tables.prefix() + "user SET name = 'Bob'");
          return assertThatThrownBy(call::call)
              .isInstanceOf(HostTransactionLostException.class)
              .hasStackTraceContaining("Table definition has changed");
        });
    assertThat(shop.rows(Table.USERS).get(0).name()).isEqualTo("Ada");
  }

  /** Blocks the call at its first use of the table, rebuilds the table, and resumes the call. */
  private <R> R duringRebuild(String table, Callable<R> call) throws Exception {
    var result = new FutureTask<>(call);
    try (Connection connection = shop.tables.unpooled().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("LOCK TABLES " + shop.tables.prefix() + table + " WRITE");
      new Thread(result, "blocked call").start();
      Waits.await("the call waits for the table").until(this::isCallBlocked);
      statement.execute(rebuild(table));
    }
    return result.get();
  }

  private boolean isCallBlocked() {
    String blocked =
        "SELECT ID FROM INFORMATION_SCHEMA.PROCESSLIST WHERE DB = DATABASE()"
            + " AND STATE = 'Waiting for table metadata lock' AND INSTR(INFO, '%s')";
    return !TestSql.query(shop.tables.dataSource(), blocked.formatted(shop.tables.prefix()))
        .isEmpty();
  }

  private String rebuild(String table) {
    return "ALTER TABLE " + shop.tables.prefix() + table + " FORCE, ALGORITHM = COPY";
  }
}
