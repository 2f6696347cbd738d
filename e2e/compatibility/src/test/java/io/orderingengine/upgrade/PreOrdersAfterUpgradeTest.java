package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests the rows that a version 14 process has left in an option with incoming units. */
@Tag("everything")
class PreOrdersAfterUpgradeTest {
  private static ProductOptionId announce(OrderingEngine engine) {
    NewProduct product = NewProduct.named("LP", Money.ZERO, 0);
    ProductOptionId lp = engine.catalog().add(product).orElseThrow().onlyOption().id();
    engine.catalog().adjustIncoming(lp, 10, "po").orElseThrow();
    return lp;
  }

  @OnEachDatabase
  void arrivalThatVersion14AddedToIncomingUnitsCanBeWithdrawn(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    try (OrderingEngine engine = open(database)) {
      ProductOptionId lp = announce(engine);

      assertThat(Release.VERSION_14.run(SellOutAndRestock.class, database))
          .containsExactly("sold 10", "available 10");

      assertThat(engine.catalog().stockLevel(lp)).contains(new StockLevel(lp, 10, 10, 10, 0));
      assertThat(engine.audit().drifts()).isEmpty();
      engine.catalog().adjustIncoming(lp, -10, "repair").orElseThrow();
      assertThat(engine.catalog().stockLevel(lp)).contains(new StockLevel(lp, 10, 10, 0, 0));
    }
  }

  private static OrderingEngine open(DataSource database) {
    Schema.in(database).migrate();
    return AnyRelease.builder().store(JdbiStore.of(database).build()).build();
  }

  /** Sells the only option until it is sold out, and books a delivery of 10 units. */
  public static final class SellOutAndRestock implements Function<DataSource, List<String>> {
    @Override
    public List<String> apply(DataSource database) {
      try (OrderingEngine engine =
          AnyRelease.builder().store(JdbiStore.of(database).build()).build()) {
        UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
        ProductOptionId lp =
            engine.catalog().page(PageRequest.oldestFirst(1)).items().get(0).onlyOption().id();
        long sold =
            IntStream.range(0, 12)
                .filter(i -> engine.orders().checkout(Checkout.by(ada).item(lp, 1)).isAccepted())
                .count();
        long available = engine.catalog().adjustStock(lp, 10).orElseThrow().stock();
        return List.of("sold " + sold, "available " + available);
      }
    }
  }
}
