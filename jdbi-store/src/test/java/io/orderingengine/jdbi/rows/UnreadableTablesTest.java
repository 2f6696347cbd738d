package io.orderingengine.jdbi.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests that a table that cannot be read counts as missing only in an older store. */
@Tag("everything")
class UnreadableTablesTest {
  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void missingGrantIsAnErrorThatNamesTheTable(DatabaseKind kind) {
    String url = PostgreSqlServer.NEWEST.newUrl();
    DataSource owner = DatabaseKind.at(url);
    Schema.in(owner).migrate();
    TestSql.execute(
        owner,
        "CREATE ROLE clerk LOGIN",
        "GRANT ALL ON ALL TABLES IN SCHEMA public TO clerk",
        "REVOKE ALL ON ordering_item_exchange, ordering_store_credit FROM clerk");
    DataSource clerk = DatabaseKind.at(url.replace("user=postgres", "user=clerk"));

    try (var shop = new MugShopFixture(JdbiStore.of(owner).build());
        var engine = OrderingEngine.builder().store(JdbiStore.of(clerk).build()).build()) {
      OrderId order = shop.buy().orElseThrow().id();
      ProductId mugs = shop.engine.catalog().findOption(shop.mug).orElseThrow().productId();
      ProductOptionId blue =
          shop.engine
              .catalog()
              .addOption(mugs, NewProductOption.of("blue", Money.of(1), 1))
              .orElseThrow()
              .id();
      shop.engine
          .orders()
          .exchange(order, ReturnedItem.toStock(shop.mug, 1), blue, "key")
          .orElseThrow();
      shop.engine.balances().topUp(shop.user, Money.of(1)).orElseThrow();

      assertThatExceptionOfType(StoreException.class)
          .isThrownBy(() -> engine.balances().history(shop.user, PageRequest.oldestFirst(9)))
          .withMessageContaining("ordering_store_credit");
      assertThatExceptionOfType(StoreException.class)
          .isThrownBy(() -> engine.orders().exchanges(order))
          .withMessageContaining("ordering_item_exchange");
    }
  }

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void olderStoreWithoutTheNewTablesPassesTheAudit(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    try (var shop = new MugShopFixture(JdbiStore.of(database).build());
        var older = OrderingEngine.builder().store(new OlderStore(shop.store)).build()) {
      TestSql.execute(
          database,
          "DROP TABLE ordering_write_off_end, ordering_store_credit, ordering_item_exchange, ordering_coupon_claim",
          "DROP TABLE ordering_order_metadata, ordering_order_replacement, ordering_coupon_product",
          "DROP TABLE ordering_refund_item, ordering_order_tax, ordering_order_item_tax");

      assertThat(older.audit().drifts()).isEmpty();
    }
  }

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL})
  void olderStoreRefundsWithoutLinesInTheApplicationsTransaction(DatabaseKind kind)
      throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    try (var shop = new MugShopFixture(JdbiStore.of(database).build());
        Connection transaction = database.getConnection();
        var older =
            OrderingEngine.builder()
                .store(new OlderStore(JdbiStore.of(database).joining(() -> transaction).build()))
                .build()) {
      OrderId order = shop.buy().orElseThrow().id();
      TestSql.execute(database, "DROP TABLE ordering_refund_item");
      transaction.setAutoCommit(false);

      older.orders().refundItems(order, List.of(ReturnedItem.toStock(shop.mug, 1))).orElseThrow();
      List<ItemizedRefund> refunds = older.orders().refunds(order);
      transaction.commit();

      assertThat(refunds).extracting(ItemizedRefund::unallocated).containsExactly(Money.of(1));
      assertThat(shop.engine.orders().find(order).orElseThrow().refundedAmount())
          .isEqualTo(Money.of(1));
    }
  }

  /** A store that sends SQL for any table, and declares none. */
  private static final class OlderStore extends ForwardingStore {
    OlderStore(OrderingStore store) {
      super(store);
    }

    /** The JDBI store would look for used ids in all tables. */
    @Override
    public long reserveIds(int count) {
      return 1_000_000;
    }

    @Override
    public OrderingStore joined() {
      OrderingStore joined = super.joined();
      return joined == null ? null : new OlderStore(joined);
    }

    @Override
    public StoreQueries queries() {
      return undeclared(super.queries());
    }

    @Override
    public <R> R atOneMoment(Function<StoreQueries, R> reads) {
      return super.atOneMoment(queries -> reads.apply(undeclared(queries)));
    }

    private static StoreQueries undeclared(StoreQueries queries) {
      InvocationHandler handler =
          (self, method, arguments) -> {
            try {
              return method.getName().equals("presenceOf")
                  ? InvocationHandler.invokeDefault(self, method, arguments)
                  : method.invoke(queries, arguments);
            } catch (InvocationTargetException e) {
              throw e.getCause();
            }
          };
      return (StoreQueries)
          Proxy.newProxyInstance(
              StoreQueries.class.getClassLoader(), new Class<?>[] {StoreQueries.class}, handler);
    }
  }
}
