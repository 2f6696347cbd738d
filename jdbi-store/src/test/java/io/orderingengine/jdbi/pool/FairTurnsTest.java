package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that no kind of call starves another. While one kind floods the pool or a row, every other
 * kind must complete within a number of the flood's calls.
 */
@Tag("everything")
class FairTurnsTest {
  private static final int CALLERS = 20;
  private static final Duration SLOW = Duration.ofMillis(50);

  /** With six such transactions, a row's queue is longer than InnoDB takes to end a lock wait. */
  private static final Duration ROW_HELD = Duration.ofMillis(400);

  private static final int POOL_BOUND = 50 * CALLERS;
  private static final int ROW_BOUND = 100;
  private static final int COLD = 0;
  private static final int HOT = 1;

  private enum Kind {
    PLAIN_COMMAND,
    JOINED_COMMAND,
    QUERY_BY_ID,
    SEARCH,
    REPORT,
    AUDIT,
    OWN_TRANSACTION;

    Callable<?> call(FloodedShop shop, int buyer, int option, Duration held) {
      OrderingEngine engine = shop.engine;
      return switch (this) {
        case PLAIN_COMMAND ->
            () -> engine.orders().cancel(shop.buy(buyer, option).id()).orElseThrow();
        case JOINED_COMMAND -> () -> shop.inTransaction(held, () -> shop.buy(buyer, option));
        case QUERY_BY_ID -> () -> engine.catalog().find(shop.product.id()).orElseThrow();
        case SEARCH -> () -> engine.catalog().search(ProductQuery.all().containing("mug"));
        case REPORT ->
            () -> engine.reports().totals(LocalDate.EPOCH, LocalDate.EPOCH, ZoneOffset.UTC);
        case AUDIT -> engine::audit;
        case OWN_TRANSACTION -> () -> shop.inTransaction(held, () -> shop.lock(option));
      };
    }

    Map<Kind, Callable<?>> others(FloodedShop shop, int option) {
      Map<Kind, Callable<?>> calls = new EnumMap<>(Kind.class);
      for (Kind kind : EnumSet.complementOf(EnumSet.of(this))) {
        calls.put(kind, kind.call(shop, CALLERS + calls.size(), option, Duration.ZERO));
      }
      return calls;
    }
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.H2, DatabaseKind.MARIADB})
  void noKindOfCallStarvesAnother(DatabaseKind database) {
    List<String> starved = new ArrayList<>();
    for (int poolSize : List.of(5, 10)) {
      try (var shop = new FloodedShop(database, poolSize, SLOW)) {
        for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.AUDIT))) {
          try (var flood = shop.flood(CALLERS, i -> kind.call(shop, i, i, SLOW))) {
            flood
                .starved(kind.others(shop, CALLERS), POOL_BOUND)
                .forEach(
                    other ->
                        starved.add("%s behind %s, pool of %s".formatted(other, kind, poolSize)));
          }
        }
        for (Kind kind : List.of(Kind.PLAIN_COMMAND, Kind.JOINED_COMMAND, Kind.OWN_TRANSACTION)) {
          boolean isPlain = kind == Kind.PLAIN_COMMAND;
          try (var flood =
              shop.flood(
                  isPlain ? CALLERS : poolSize / 2 + 2, i -> kind.call(shop, i, HOT, ROW_HELD))) {
            flood
                .starved(kind.others(shop, HOT), isPlain ? POOL_BOUND : ROW_BOUND)
                .forEach(
                    other ->
                        starved.add(
                            "%s behind %s on one row, pool of %s"
                                .formatted(other, kind, poolSize)));
          }
        }
      }
    }
    assertThat(starved).isEmpty();
  }

  /** With open-in-view, each reader of the flood holds a connection while she calls the engine. */
  @ParameterizedTest
  @CsvSource({"2, false", "2, true", "5, true"})
  void sharedReadsStarveNobody(int poolSize, boolean isOpenInView) {
    try (var shop = new FloodedShop(DatabaseKind.POSTGRESQL, poolSize, SLOW)) {
      Orders orders = shop.engine.orders();
      OrderId order = shop.buy(0, COLD).id();
      List<Callable<?>> reads =
          List.of(
              Kind.QUERY_BY_ID.call(shop, 0, COLD, SLOW),
              Kind.SEARCH.call(shop, 0, COLD, SLOW),
              () -> orders.quote(shop.cart(1, COLD)),
              () -> orders.details(order).orElseThrow());
      Map<Kind, Callable<?>> others = Kind.AUDIT.others(shop, CALLERS);

      try (var flood =
          shop.flood(
              CALLERS,
              i ->
                  isOpenInView
                      ? () -> shop.holdingAConnection(reads.get(i % 4))
                      : reads.get(i % 4))) {
        assertThat(flood.starved(others, POOL_BOUND)).isEmpty();
      }
    }
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.H2, DatabaseKind.MARIADB})
  void everyCommandGetsItsTurnAtContendedRows(DatabaseKind database) {
    try (var shop = new FloodedShop(database, 20, Duration.ZERO)) {
      Orders orders = shop.engine.orders();
      OrderId paid = shop.buy(20, HOT).id();
      OrderId unpaid = orders.place(shop.cart(21, HOT)).orElseThrow().id();
      try (var flood =
          shop.flood(12, i -> Kind.JOINED_COMMAND.call(shop, i, HOT + i % 2, ROW_HELD))) {
        Waits.await("the order is overdue").until(() -> flood.completed() > 6);
        Map<String, Callable<?>> commands =
            Map.of(
                "cancel", () -> orders.cancel(paid).orElseThrow(),
                "expire", () -> TestMaintenance.expireOrders(shop.engine),
                "adjust",
                    () -> shop.engine.catalog().adjustStock(shop.option(HOT), 5).orElseThrow(),
                "count",
                    () ->
                        shop.engine
                            .catalog()
                            .setStockOnHand(shop.option(HOT + 1), 5_000)
                            .orElseThrow(),
                "buy both", () -> shop.buy(22, HOT, HOT + 1));

        assertThat(flood.starved(commands, 2 * ROW_BOUND)).isEmpty();
      }
      assertThat(orders.find(unpaid).orElseThrow().status()).isEqualTo(OrderStatus.CANCELLED);
    }
  }

  /**
   * No other call runs here, because it could make the reserve return a connection. So can two
   * queries that end together; {@link ReserveAllocatorTest} tests the rule without that chance.
   */
  @Test
  void applicationGetsAConnectionAfterQueriesHaveTakenAll() {
    try (var shop = new FloodedShop(DatabaseKind.POSTGRESQL, 10, SLOW.multipliedBy(4));
        var flood = shop.flood(CALLERS, i -> Kind.QUERY_BY_ID.call(shop, i, i, SLOW))) {
      Waits.await("the flood has filled the pool").until(() -> flood.completed() > 3 * CALLERS);
      Callable<?> own = Kind.OWN_TRANSACTION.call(shop, 0, COLD, Duration.ZERO);

      assertThat(flood.starved(Map.of("own", own), POOL_BOUND / 2)).isEmpty();
    }
  }

  /** The balance and the other option precede the locked option in the lock order. */
  @OnEachDatabase
  void waitingCartHoldsNoneOfItsOtherRows(DatabaseKind database) throws Exception {
    try (var shop = new FloodedShop(database, 5, Duration.ZERO)) {
      var waiting = new FutureTask<>(() -> shop.buy(0, COLD, HOT));
      shop.inTransaction(
          Duration.ZERO,
          () -> {
            shop.lock(HOT);
            new Thread(waiting).start();
            Waits.await("the engine queues for the row").until(() -> shop.lockWaits.get() > 0);
            var other = new FutureTask<>(() -> shop.buy(0, COLD));
            new Thread(other).start();

            assertThat(other).succeedsWithin(Duration.ofSeconds(30));
            assertThat(shop.lockWaits).as("the first wait has not timed out").hasValue(1);
            assertThat(waiting).isNotDone();
            return null;
          });
      assertThat(waiting).succeedsWithin(Duration.ofSeconds(30));
    }
  }
}
