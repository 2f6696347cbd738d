package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests a server that has become read-only, as after a failover. */
@Isolated("it changes a setting of the server")
@Tag("everything")
class ReadOnlyServerTest {
  /**
   * A read-only server cannot have committed, so the store fails without checking the commit
   * marker.
   */
  @Test
  @RequiresMySql
  void commandsFailButQueriesSucceed() {
    DataSource database = MySqlServer.newDatabase();
    Schema.in(database).createIfMissing();
    try (MugShopFixture shop =
            new MugShopFixture(JdbiStore.of(database).build(), Duration.ofSeconds(5));
        OrderingStore verificationStore = JdbiStore.of(database).build()) {
      TestSql.execute(database, "SET GLOBAL super_read_only = ON");
      try {
        assertThatThrownBy(shop::buy).isInstanceOf(StoreUnavailableException.class);
        assertThat(shop.engine.catalog().findOption(shop.mug)).isPresent();
      } finally {
        TestSql.execute(database, "SET GLOBAL super_read_only = OFF, GLOBAL read_only = OFF");
      }
      shop.assertSells();
      shop.assertSold(verificationStore, 1);
    }
  }
}
