package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import java.sql.Connection;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;

/** The server kills the connection before each message in turn. Orders have no key. */
class KilledConnectionTest {
  private static final Set<String> SENDING =
      Set.of("setAutoCommit", "prepareStatement", "createStatement");

  private final AtomicInteger toGo = new AtomicInteger();
  private DatabaseKind kind;
  private DataSource tables;
  private MugShopFixture shop;
  private OrderingStore books;

  private void open(DatabaseKind database) {
    kind = database;
    tables = kind.newDatabase();
    Schema.in(tables).createIfMissing();
    DataSource host =
        JdbcProxy.of(
            DataSource.class,
            tables,
            (method, proceed) ->
                method.equals("getConnection")
                    ? mortal((Connection) proceed.call())
                    : proceed.call());
    shop = new MugShopFixture(JdbiStore.of(host).build(), Duration.ofSeconds(10));
    books = JdbiStore.of(tables).build();
  }

  @AfterEach
  void close() {
    if (books != null) {
      shop.close();
      books.close();
    }
  }

  private Connection mortal(Connection connection) {
    return JdbcProxy.of(
        Connection.class, connection, (method, proceed) -> send(connection, method, proceed));
  }

  private Object send(Connection connection, String method, Callable<Object> proceed)
      throws Exception {
    if (SENDING.contains(method) && toGo.getAndDecrement() == 1) {
      kind.kill(connection, tables);
    }
    return proceed.call();
  }

  private void assertSellsWithout(int sending, MugShopFixture selling) {
    toGo.set(sending);
    selling.assertSells();
    assertThat(toGo).as("killed").hasNonPositiveValue();
    shop.assertSold(books, 1);
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_ONE_BY_ONE})
  void inTheRoundThatReads(DatabaseKind database) {
    open(database);
    assertSellsWithout(1, shop.forgetful());
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_ONE_BY_ONE})
  void inTheRoundThatWrites(DatabaseKind database) {
    open(database);
    assertSellsWithout(1, shop);
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_ONE_BY_ONE})
  void inAQuery(DatabaseKind database) {
    open(database);
    Order order = shop.buy().orElseThrow();
    toGo.set(1);
    assertThat(shop.engine.orders().find(order.id())).contains(order);
    assertThat(toGo).as("killed").hasNonPositiveValue();
  }
}
