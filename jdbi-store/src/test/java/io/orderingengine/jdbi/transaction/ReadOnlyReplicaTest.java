package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.TaxRates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an engine that only reads, on a hot standby of PostgreSQL. Starts its own server. */
@Tag("everything")
class ReadOnlyReplicaTest {
  @Test
  void readsQuotesAndRehearsesAlthoughTheReplicaHasThePrimarysSettings(@TempDir Path data)
      throws Exception {
    var server = PostgreSqlServer.in(data);
    try {
      Schema.in(server.dataSource()).migrate();
      var shop = new MugShopFixture(JdbiStore.of(server.dataSource()).build());
      Order order = shop.buy("cart-17").orElseThrow();
      assertThat(shop.store.isReadOnly()).isFalse();
      shop.close();
      TestSql.execute(server.dataSource(), "ALTER SYSTEM SET synchronous_standby_names = '*'");
      server.stop();
      Files.createFile(data.resolve("standby.signal"));
      assertThat(TestSql.query(server.dataSource(), "SHOW in_hot_standby")).containsExactly("on");

      try (var replica = shop.restartedWith(JdbiStore.of(server.dataSource()).build())) {
        assertThat(replica.store.isReadOnly()).isTrue();
        assertThat(replica.engine.orders().forUser(shop.user).findByKey("cart-17")).contains(order);
        assertThat(replica.engine.orders().forUser(shop.user).findByKey("unused")).isEmpty();

        Checkout cart = Checkout.by(shop.user).item(shop.mug, 1).tax(TaxRates.percentAdded(19));
        assertThat(replica.engine.orders().quote(cart).problems()).isEmpty();
        assertThat(replica.engine.orders().quotePlace(cart).problems()).isEmpty();
        assertThat(replica.engine.orders().dryRun().cancel(order.id()).isAccepted()).isTrue();
        assertThat(replica.engine.catalog().findOptions(List.of(shop.mug))).hasSize(1);
        assertThatThrownBy(replica.engine::audit).isInstanceOf(StoreException.class);
      }
    } finally {
      server.stop();
    }
  }
}
