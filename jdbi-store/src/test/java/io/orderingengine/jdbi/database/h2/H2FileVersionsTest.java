package io.orderingengine.jdbi.database.h2;

import static io.orderingengine.jdbi.fixture.OlderH2Driver.V2_3;
import static io.orderingengine.jdbi.fixture.OlderH2Driver.V2_4;
import static io.orderingengine.jdbi.fixture.OlderH2Driver.V2_5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Order;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which H2 versions may open a file, and that the current version opens their files. */
@Tag("everything")
class H2FileVersionsTest {
  @TempDir Path folder;

  private String url() {
    return "async:" + folder.resolve("shop") + ";WRITE_DELAY=0";
  }

  @Test
  void fileOfVersion23Opens() {
    assertOpensWith(sellOne(V2_3.dataSource(url())));
  }

  @Test
  void fileOfVersion24Opens() {
    assertOpensWith(sellOne(V2_4.dataSource(url())));
  }

  @Test
  void fileIsRefusedOnVersion25AndOpensAfterTheUpdate() {
    Order order = sellOne(V2_4.dataSource(url()));
    try (var pool = TestDatabase.pool(V2_5.dataSource(url()))) {
      TestSql.execute(pool, "UPDATE ordering_order SET id = id");
      for (ThrowingCallable start :
          List.<ThrowingCallable>of(Schema.in(pool)::migrate, JdbiStore.of(pool)::build)) {
        assertThatIllegalStateException()
            .isThrownBy(start)
            .withMessageContainingAll("H2 2.5", "2.6.260", "h2.version");
      }
    }
    assertOpensWith(order);
  }

  @Test
  void version25SellsInMemory() {
    assertThat(sellOne(V2_5.dataSource("mem:sells;DB_CLOSE_DELAY=-1")).items()).hasSize(1);
  }

  private static Order sellOne(DataSource database) {
    try (var pool = TestDatabase.pool(database)) {
      Schema.in(pool).migrate();
      try (var shop = new MugShopFixture(JdbiStore.of(pool).build())) {
        return shop.buy().orElseThrow();
      }
    }
  }

  private void assertOpensWith(Order order) {
    try (var pool = TestDatabase.pool(H2Databases.dataSource(url()))) {
      Schema.in(pool).validate();
      try (var shop = new MugShopFixture(JdbiStore.of(pool).build())) {
        assertThat(shop.engine.orders().find(order.id())).contains(order);
        shop.assertSells();
      }
    }
  }
}
