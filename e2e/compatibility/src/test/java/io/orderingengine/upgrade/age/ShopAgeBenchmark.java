package io.orderingengine.upgrade.age;

import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.query.QueryTimer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Upgrades shops of the sizes in {@code age.orders} from version 7, and prints the cost of their
 * daily work. See benchmarks/README.md for the command.
 */
@EnabledIfSystemProperty(named = "age.orders", matches = ".+")
@Isolated
class ShopAgeBenchmark {
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void measureDailyWork(DatabaseKind kind) {
    for (String size : System.getProperty("age.orders").split(",", -1)) {
      var shop = new AgedShop(kind, Integer.parseInt(size), 1_000);
      DataSource database = shop.create();
      System.out.println(shop);
      long start = System.nanoTime();
      Schema.in(database).migrate();
      System.out.printf("upgrade: %s ms%n", Duration.ofNanos(System.nanoTime() - start).toMillis());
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
}
