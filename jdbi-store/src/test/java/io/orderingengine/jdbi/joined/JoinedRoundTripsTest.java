package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.RoundTripCounter;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.network.TcpProxy;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the round trips of a checkout in the application's transaction, at the database's default
 * isolation level.
 */
@Tag("everything")
class JoinedRoundTripsTest {
  /**
   * The number of checkouts. It exceeds five, because pgjdbc prepares a statement on the server
   * after five executions.
   */
  private static final int CHECKOUTS = 10;

  @Test
  void checkoutOnPostgreSqlTakesOneReadAndOneWrite() throws SQLException {
    assertThat(roundTrips(PostgreSqlServer.NEWEST.url())).isEqualTo(2);
  }

  @Test
  void checkoutOnMariaDbAlsoQueriesTheIsolationLevel() throws SQLException {
    assertThat(roundTrips(MariaDbServer.NEWEST.url())).isEqualTo(3);
  }

  /** With a plain URL, the read is two statements, and the write is switched on and off. */
  @Test
  @RequiresMySql
  void checkoutOnMySqlReadsTheIsolationLevelWithItsRows() throws SQLException {
    String url = MySqlServer.newUrl();
    assertThat(roundTrips(url)).isEqualTo(2);
    assertThat(roundTrips(MySqlServer.withoutMultiQueries(url))).isEqualTo(5);
  }

  /**
   * Runs several checkouts, and returns the lowest number of round trips that one checkout took.
   * Some checkouts take more round trips, because they also reserve ids.
   */
  private static int roundTrips(String url) throws SQLException {
    DataSource database = DatabaseKind.at(url);
    String prefix = TestDatabase.newPrefix();
    TestDatabase.createTables(database, prefix);
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    var roundTrips = new RoundTripCounter();
    try (var proxy = new TcpProxy(port, () -> roundTrips);
        Connection application =
            DatabaseKind.at(url.replace(":" + port, ":" + proxy.port())).getConnection();
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(
                    JdbiStore.of(database)
                        .tablePrefix(prefix)
                        .joining(tracking(() -> application))
                        .build())
                .build()) {
      Checkout cart = cart(engine);
      application.setAutoCommit(false);
      List<Integer> counts = new ArrayList<>();
      for (int i = 0; i < CHECKOUTS; i++) {
        int before = roundTrips.count();
        engine.orders().checkout(cart, "key-" + i).orElseThrow();
        counts.add(roundTrips.count() - before);
        application.commit();
      }
      return Collections.min(counts);
    }
  }

  private static Checkout cart(OrderingEngine engine) {
    UserId ada =
        engine
            .users()
            .register(NewUser.named("Ada").openingBalance(Money.of(1_000)))
            .orElseThrow()
            .id();
    NewProduct product = NewProduct.of("Acme", "Mug").option("red", Money.of(10), CHECKOUTS);
    ProductOptionId mug = engine.catalog().add(product).orElseThrow().options().get(0).id();
    return Checkout.by(ada).item(mug, 1);
  }
}
