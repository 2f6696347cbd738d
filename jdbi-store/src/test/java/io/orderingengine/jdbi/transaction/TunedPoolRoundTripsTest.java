package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.RoundTripCounter;
import io.orderingengine.jdbi.fixture.network.TcpProxy;
import io.orderingengine.user.NewUser;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts round trips on MySQL, with the settings that docs/operations/databases.md recommends. */
@Tag("everything")
@RequiresMySql
class TunedPoolRoundTripsTest {
  @Test
  void ownTransactionsNeedNoExtraRollbackWithAutoCommitOff() {
    String url = MySqlServer.newUrl();
    Schema.in(DatabaseKind.at(url)).migrate();
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    var roundTrips = new RoundTripCounter();
    try (var proxy = new TcpProxy(port, () -> roundTrips);
        var pool = new HikariDataSource()) {
      pool.setJdbcUrl(url.replace(":" + port, ":" + proxy.port()) + "&useLocalSessionState=true");
      pool.setMaximumPoolSize(4);
      pool.setAutoCommit(false);
      try (var engine =
          OrderingEngine.builder().manualMaintenance().store(JdbiStore.of(pool).build()).build()) {
        // The lowest count leaves out reserving ids, and opening or replacing connections.
        int lowest = Integer.MAX_VALUE;
        for (int i = 0; i < 50; i++) {
          int before = roundTrips.count();
          engine.users().register(NewUser.named("Ada").externalId("ada-" + i)).orElseThrow();
          lowest = Math.min(lowest, roundTrips.count() - before);
        }
        assertThat(lowest).as("a read and a commit").isEqualTo(2);
      }
    }
  }
}
