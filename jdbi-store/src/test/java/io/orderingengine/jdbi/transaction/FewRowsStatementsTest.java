package io.orderingengine.jdbi.transaction;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;

/** Tests the locks and timeouts of the statements that InnoDB gets for a single checkout. */
@Tag("everything")
class FewRowsStatementsTest {
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL})
  void updateOfMostRowsOfASmallTableLocksNoOtherRowOrGap(DatabaseKind kind) throws SQLException {
    try (TestDatabase tables = kind.take();
        Connection application = tables.unpooled().getConnection();
        OrderingEngine joined = joining(tables, application);
        OrderingEngine other =
            OrderingEngine.builder().manualMaintenance().store(tables.open()).build()) {
      ShopFixtures shop = ShopFixtures.over(other);
      List<ProductOption> options =
          IntStream.range(0, 6).mapToObj(i -> shop.product("Mug " + i, 1 + i, 9)).toList();
      Checkout cart = Checkout.by(shop.user("Ada", 1_000).id());
      for (int i : List.of(4, 0, 1, 3)) {
        cart = cart.item(options.get(i).id(), 1 + i);
      }
      application.setAutoCommit(false);
      joined.orders().checkout(cart).orElseThrow();

      String free =
          "SELECT price FROM " + tables.prefix() + "product_details FOR UPDATE SKIP LOCKED";
      assertThat(TestSql.query(tables.dataSource(), free)).containsExactly("3", "6");
      assertThat(shop.product("Cup", 1, 1).stock()).isOne();
      application.commit();
      assertThat(options).map(shop::stock).containsExactly(8L, 7L, 9L, 5L, 4L, 9L);
    }
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL})
  void readOfALockedTableTimesOutAndKeepsTheTransaction(DatabaseKind kind) throws SQLException {
    try (TestDatabase tables = kind.take();
        Connection application = tables.unpooled().getConnection();
        OrderingEngine engine = joining(tables, application)) {
      ShopFixtures shop = ShopFixtures.over(engine);
      User ada = shop.user("Ada", 10);
      Checkout cart = Checkout.by(ada.id()).item(shop.product("Mug", 1, 9).id(), 1);
      try (Handle locker = Jdbi.open(tables.unpooled())) {
        locker.execute("LOCK TABLES " + tables.prefix() + "command_key WRITE");
        application.setAutoCommit(false);
        engine.balances().topUp(ada.id(), Money.of(5)).orElseThrow();

        assertThatThrownBy(() -> engine.orders().checkout(cart, "k"))
            .isInstanceOf(StoreTimeoutException.class)
            .hasStackTraceContaining("Lock wait timeout");
      }
      application.commit();
      assertThat(shop.balance(ada)).isEqualTo(15);
    }
  }

  private static OrderingEngine joining(TestDatabase tables, Connection application) {
    JdbiStoreBuilder store =
        JdbiStore.of(tables.unpooled())
            .tablePrefix(tables.prefix())
            .lockTimeout(Duration.ofSeconds(1));
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store.joining(tracking(() -> application)).build())
        .build();
  }
}
