package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests stock counts at REPEATABLE READ on InnoDB, which read the orders on another connection. */
@Tag("everything")
class JoinedStockCountTest {
  @OnEachDatabase({MARIADB, MYSQL})
  void countSeesShipmentsOfOthersAndOfItsOwnTransaction(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      ProductOptionId mug = shop.option(10).id();
      Orders others = shop.otherProcess.orders();
      Checkout cart = Checkout.by(shop.user(999)).item(mug, 2);
      OrderId first = others.checkout(cart).orElseThrow().id();
      OrderId second = others.checkout(cart).orElseThrow().id();
      Supplier<StockLevel> count = () -> shop.engine.catalog().setStockOnHand(mug, 7).orElseThrow();

      StockLevel afterOthers = shop.after(() -> others.ship(first).orElseThrow(), count);
      StockLevel afterOwn =
          shop.inTransaction(
              () -> {
                shop.engine.orders().ship(second).orElseThrow();
                return count.get();
              });

      assertThat(afterOthers).isEqualTo(new StockLevel(mug, 7, 2, 5, 0));
      assertThat(afterOwn).isEqualTo(new StockLevel(mug, 7, 0, 7, 0));
      assertThat(shop.otherProcess.catalog().stockLevel(mug)).contains(afterOwn);
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void lateCountAddsTheDeliveriesOfOthersAndOfItsOwnTransaction(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      ProductOptionId mug = shop.option(10).id();
      Catalog catalog = shop.engine.catalog();
      Instant countedAt = Instant.now();

      StockLevel level =
          shop.after(
              () -> shop.otherProcess.catalog().adjustStock(mug, 20).orElseThrow(),
              () -> {
                catalog.adjustStock(mug, 100).orElseThrow();
                return catalog.setStockOnHand(mug, 7, countedAt).orElseThrow();
              });

      assertThat(level).isEqualTo(new StockLevel(mug, 127, 0, 127, 0));
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void optionOfTheSameTransactionIsCounted(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Catalog catalog = shop.engine.catalog();
      NewProduct mug = NewProduct.named("Mug", Money.of(1), 10);

      StockLevel level =
          shop.inTransaction(
              () ->
                  catalog
                      .setStockOnHand(catalog.add(mug).orElseThrow().onlyOption().id(), 7)
                      .orElseThrow());

      assertThat(shop.otherProcess.catalog().stockLevel(level.optionId())).contains(level);
      assertThat(level.available()).isEqualTo(7);
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void countsAndPurchasesThatFillThePoolAllSucceed(DatabaseKind kind) {
    for (boolean hasReserve : List.of(true, false)) {
      try (var shop = new TransactionalShopFixture(kind);
          var pool = new HikariDataSource()) {
        pool.setDataSource(shop.tables.unpooled());
        pool.setMaximumPoolSize(4);
        OrderingStore store =
            shop.tables
                .store(pool)
                .reserveConnections(hasReserve)
                .joining(tracking(() -> TransactionFramework.currentSpringConnection(pool)))
                .build();
        var transactions = new TransactionTemplate(new DataSourceTransactionManager(pool));
        ProductOptionId mug = shop.option(99).id();
        Checkout cart = Checkout.by(shop.user(0)).item(mug, 1);

        try (OrderingEngine engine =
            OrderingEngine.builder().manualMaintenance().store(store).build()) {
          List<Boolean> accepted =
              ConcurrentCallers.run(
                  40,
                  i ->
                      transactions.execute(
                          status ->
                              (i % 2 == 0
                                      ? engine.catalog().setStockOnHand(mug, 50)
                                      : engine.orders().place(cart))
                                  .isAccepted()));

          assertThat(accepted).containsOnly(true);
          assertThat(engine.catalog().stockLevel(mug)).contains(new StockLevel(mug, 50, 20, 30, 0));
        }
      }
    }
  }
}
