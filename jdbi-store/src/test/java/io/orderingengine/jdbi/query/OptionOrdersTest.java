package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tests that the pages of an option's orders are complete, whatever the times of its items. */
class OptionOrdersTest {
  @OnEachDatabase
  void pagesIncludeLateReplacementsAndItemsThatAnImportDatedEarly(DatabaseKind kind) {
    var clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
    try (TestDatabase database = kind.take();
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(database.open())
                .clock(clock)
                .build()) {
      List<ProductOption> sizes =
          engine
              .catalog()
              .add(
                  NewProduct.named("Shirt")
                      .option("S", Money.of(1), 99)
                      .option("M", Money.of(1), 99))
              .orElseThrow()
              .options();
      UserId ada = ShopFixtures.over(engine).user("Ada", 99).id();
      List<OrderId> newestFirst = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        clock.advance(Duration.ofHours(1));
        newestFirst.add(
            0,
            engine
                .orders()
                .checkout(Checkout.by(ada).item(sizes.get(i == 5 ? 1 : 0).id(), 1))
                .orElseThrow()
                .id());
      }
      engine
          .orders()
          .exchange(
              newestFirst.get(24),
              ReturnedItem.toStock(sizes.get(1).id(), 1),
              sizes.get(0).id(),
              "M to S")
          .orElseThrow();
      OrderQuery query = OrderQuery.all().withOption(sizes.get(0).id());
      Supplier<Stream<OrderId>> paged =
          () ->
              Page.stream(
                      PageRequest.newestFirst(2), request -> engine.orders().page(query, request))
                  .map(Order::id);

      assertThat(paged.get()).containsExactlyElementsOf(newestFirst);

      TestSql.execute(
          database.dataSource(),
          "UPDATE %sorder_item SET created_at = created_at - INTERVAL '9' DAY WHERE order_id = %s"
              .formatted(database.prefix(), newestFirst.get(3)));
      assertThat(paged.get()).containsExactlyElementsOf(newestFirst);
    }
  }

  /** An import keeps the source's times, and its oldest items say nothing about the later ones. */
  @OnEachDatabase
  void pagesIncludeEarlyItemsThatFollowManyOrdinaryOnes(DatabaseKind kind) {
    var clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
    try (TestDatabase database = kind.take();
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(database.open())
                .clock(clock)
                .build()) {
      var shop = ShopFixtures.over(engine);
      ProductOptionId mug = shop.product("Mug", 1, 99).id();
      Checkout cart = Checkout.by(shop.user("Ada", 99).id()).item(mug, 1);
      List<OrderId> newestFirst = new ArrayList<>();
      for (int i = 0; i < 60; i++) {
        clock.advance(Duration.ofDays(1));
        newestFirst.add(0, engine.orders().checkout(cart).orElseThrow().id());
      }
      TestSql.execute(
          database.dataSource(),
          "UPDATE %sorder_item SET created_at = created_at - INTERVAL '30' DAY WHERE order_id = %s"
              .formatted(database.prefix(), newestFirst.get(1)));

      OrderQuery query = OrderQuery.all().withOption(mug);
      assertThat(Page.stream(PageRequest.newestFirst(2), page -> engine.orders().page(query, page)))
          .map(Order::id)
          .containsExactlyElementsOf(newestFirst);
    }
  }
}
