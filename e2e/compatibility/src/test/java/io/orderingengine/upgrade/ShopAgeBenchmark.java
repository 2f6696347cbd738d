package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.contract.books.ApiVersion;
import io.orderingengine.contract.books.ShopFacade;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.query.QueryTimer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Upgrades shops of the sizes in {@code age.orders} while version 7 sells, and prints the cost of
 * their daily work. See benchmarks/README.md for the command.
 */
@EnabledIfSystemProperty(named = "age.orders", matches = ".+")
@Isolated
class ShopAgeBenchmark {
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void measureDailyWork(DatabaseKind kind) throws Exception {
    for (String size : System.getProperty("age.orders").split(",", -1)) {
      var shop = new AgedShop(kind, Integer.parseInt(size), 1_000);
      DataSource database = shop.create();
      System.out.println(shop);
      upgradeDuringSale(database);
      try (var meter = new DailyWorkMeter(shop, database)) {
        System.out.println("call, median and longest time in ms, rows read");
        meter
            .calls()
            .forEach(
                (name, call) -> {
                  long rows = meter.rowsRead(call);
                  new QueryTimer(0, 9)
                      .time(name, () -> Optional.of(call.get()).map(answer -> rows).orElseThrow());
                });
      }
    }
  }

  private static void upgradeDuringSale(DataSource database) throws Exception {
    try (var pool = new HikariDataSource();
        var classes = new ReleasedJarsClassLoader(CompatibleRelease.VERSION_7.folder)) {
      pool.setDataSource(database);
      Clock longAgo = Clock.fixed(Instant.parse("2000-01-01T00:00:00Z"), ZoneOffset.UTC);
      try (AutoCloseable older =
          ReportsAfterUpgradeTest.older(classes, ApiVersion.LEDGER, pool, longAgo, false)) {
        var shop = (ShopFacade) older;
        long user = shop.register(1_000_000_000);
        sell(shop, user); // loads the classes
        long start = System.nanoTime();
        var upgrade = CompletableFuture.runAsync(Schema.in(database)::migrate);
        var checkouts = new LongSummaryStatistics();
        while (!upgrade.isDone()) {
          checkouts.accept(sell(shop, user));
        }
        upgrade.join();
        System.out.printf(
            "upgrade: %s ms; longest of %s checkouts: %s ms%n",
            millisSince(start), checkouts.getCount(), checkouts.getMax());
      }
    }
  }

  /** Sells and ships one unit, and returns the milliseconds that both took. */
  private static long sell(ShopFacade shop, long user) {
    var line = new ShopFacade.Line(shop.addOption(1), 1, 1, 0, 0);
    long start = System.nanoTime();
    long order = shop.order(new ShopFacade.Cart(user, List.of(line), 0, 0, null, 0, null, null));
    assertThat(
            shop.run(
                new ShopFacade.Call(ShopFacade.Operation.SHIP, order, 0, 0, 0, null, null, null)))
        .isTrue();
    return millisSince(start);
  }

  private static long millisSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
  }
}
