package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import java.sql.Connection;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;

/**
 * Tests calls whose connection the server kills just before a statement is sent. The orders have no
 * idempotency key, so a command that ran twice would sell twice.
 */
class KilledConnectionTest {
  private static final Set<String> SENDING_METHODS =
      Set.of("setAutoCommit", "prepareStatement", "createStatement");

  private final AtomicInteger callsUntilKill = new AtomicInteger();
  private DatabaseKind kind;
  private TestDatabase tables;
  private MugShopFixture shop;
  private OrderingStore verificationStore;

  private void open(DatabaseKind database) {
    kind = database;
    tables = kind.take();
    DataSource killing =
        JdbcProxy.of(
            DataSource.class,
            tables.unpooled(),
            (method, proceed) ->
                method.equals("getConnection")
                    ? killable((Connection) proceed.call())
                    : proceed.call());
    shop = new MugShopFixture(tables.store(killing).build(), Duration.ofSeconds(10));
    verificationStore = tables.open();
  }

  @AfterEach
  void close() {
    if (verificationStore != null) {
      shop.close();
      verificationStore.close();
      tables.close();
    }
  }

  private Connection killable(Connection connection) {
    return JdbcProxy.of(
        Connection.class, connection, (method, proceed) -> send(connection, method, proceed));
  }

  private Object send(Connection connection, String method, Callable<Object> proceed)
      throws Exception {
    if (SENDING_METHODS.contains(method) && callsUntilKill.getAndDecrement() == 1) {
      kind.kill(connection, tables.unpooled());
    }
    return proceed.call();
  }

  private void assertSellsDespiteKillAt(int callNumber, MugShopFixture selling) {
    callsUntilKill.set(callNumber);
    selling.assertSells();
    assertThat(callsUntilKill).as("killed").hasNonPositiveValue();
    shop.assertSold(verificationStore, 1);
  }

  @OnEachDatabase(
      value = {DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL},
      soakOnly = DatabaseKind.MYSQL)
  void checkoutSucceedsIfConnectionIsKilledBeforeRead(DatabaseKind database) {
    open(database);
    assertSellsDespiteKillAt(1, shop.withEmptyRowCache());
  }

  @OnEachDatabase(
      value = {DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL},
      soakOnly = DatabaseKind.MYSQL)
  void checkoutSucceedsIfConnectionIsKilledBeforeWrite(DatabaseKind database) {
    open(database);
    assertSellsDespiteKillAt(1, shop);
  }

  @OnEachDatabase(
      value = {DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL},
      soakOnly = DatabaseKind.MYSQL)
  void querySurvivesKilledConnection(DatabaseKind database) {
    open(database);
    Order order = shop.buy().orElseThrow();
    callsUntilKill.set(1);
    assertThat(shop.engine.orders().find(order.id())).contains(order);
    assertThat(callsUntilKill).as("killed").hasNonPositiveValue();
  }
}
