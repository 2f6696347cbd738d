package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.books.ApiVersion;
import io.orderingengine.contract.books.BooksVerifier;
import io.orderingengine.contract.books.ClockMode;
import io.orderingengine.contract.books.EngineShopFacade;
import io.orderingengine.contract.books.RandomShopActivity;
import io.orderingengine.contract.books.ShopFacade;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.testing.SettableClock;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs random calls on a shop that starts on version 6 and is then upgraded, and compares its
 * reports with an independent reference model. {@code -Dbooks.seeds=N} sets the number of runs, and
 * {@code -Dbooks.from=SEED} sets the first seed.
 */
@Tag("everything")
class ReportsAfterUpgradeTest {
  private static final int STEPS = 90;

  @ParameterizedTest
  @EnumSource(names = {"LEDGER", "REPAYMENTS", "UNTRACKED"})
  void reportsMatchReferenceModelAfterUpgrade(ApiVersion api) throws Exception {
    long from = Long.getLong("books.from", 1);
    ExecutorService threads = Executors.newFixedThreadPool(16); // an upgrade mostly pauses
    try {
      List<Callable<Long>> runs =
          LongStream.range(from, from + Long.getLong("books.seeds", 1))
              .<Callable<Long>>mapToObj(
                  seed ->
                      () -> {
                        run(api, seed);
                        return seed;
                      })
              .toList();
      for (Future<Long> run : threads.invokeAll(runs)) {
        run.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1012, 1014})
  void laterCallReturnsBalancePaymentForDashboardRefund(long seed) throws Exception {
    run(ApiVersion.LEDGER, seed);
  }

  @Test
  void upgradeKeepsCancellationTimeOfFullyRefundedOrder() throws Exception {
    var clock = SettableClock.at(SampleShopData.OPENED);
    DataSource database = H2Databases.inMemory();
    long order;
    try (AutoCloseable older =
        older(Release.VERSION_6, ApiVersion.LEDGER, database, clock, false)) {
      var shop = (ShopFacade) older;
      var mug = new ShopFacade.Line(shop.addOption(100), 100, 1, 0, 0);
      order =
          shop.order(
              new ShopFacade.Cart(shop.register(100), List.of(mug), 0, 0, null, 0, null, null));
      for (ShopFacade.Operation verb :
          List.of(ShopFacade.Operation.REFUND, ShopFacade.Operation.CANCEL)) {
        clock.advance(Duration.ofDays(1));
        assertThat(shop.run(new ShopFacade.Call(verb, order, 0, 0, 100, null, null, null)))
            .isTrue();
      }
    }
    try (OrderingEngine engine = Version6ShopDriver.engine(database, clock).build()) {
      assertThat(engine.orders().history(OrderId.of(order)))
          .last()
          .extracting(OrderHistoryEntry::type, OrderHistoryEntry::time)
          .containsExactly(OrderHistoryType.CANCELLED, clock.instant());
    }
  }

  private static void run(ApiVersion api, long seed) throws Exception {
    var life = new RandomShopActivity(seed, ClockMode.TICKING);
    DataSource database = H2Databases.inMemory();
    try {
      try (AutoCloseable shop =
          older(Release.VERSION_6, api, database, life.clock(), life.sharesRefunds())) {
        for (int i = 0; i < STEPS; i++) {
          life.step(List.of((ShopFacade) shop), api);
        }
      }
      life.upgrade();
      continueAfterUpgrade(life, database, seed);
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "-Dbooks.from=%s: %s\n%s".formatted(seed, failure.getMessage(), life.calls()), failure);
    } finally {
      TestSql.execute(database, "SHUTDOWN");
    }
  }

  static AutoCloseable older(
      Release release, ApiVersion api, DataSource database, Clock clock, boolean sharesRefunds) {
    return (AutoCloseable)
        release.create(Version6ShopDriver.class, database, clock, sharesRefunds, api);
  }

  private static void continueAfterUpgrade(
      RandomShopActivity life, DataSource database, long seed) {
    OrderingEngineBuilder builder = Version6ShopDriver.engine(database, life.clock());
    try (OrderingEngine engine = builder.sharedRefunds(life.sharesRefunds()).build()) {
      var check = new BooksVerifier(engine, life, seed);
      check.run();
      for (int i = 0; i < STEPS; i++) {
        life.step(List.of(new EngineShopFacade(engine)), ApiVersion.CURRENT);
      }
      check.run();
    }
  }
}
