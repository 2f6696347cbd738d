package io.orderingengine.manual;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.TestShop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.Batch;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;

/**
 * A test application with its own H2 tables. Its engine joins the application's JDBI transactions.
 */
public final class JdbiShop implements AutoCloseable {
  /** A dump of the empty tables, which H2 restores much faster than it runs the migrations. */
  private static final AtomicReference<List<String>> DUMP = new AtomicReference<>();

  public final SettableClock clock = SettableClock.at(TestShop.START);
  public final Jdbi jdbi;
  public final OrderingEngine engine;
  public final ShopFixtures fixtures;

  private final HikariDataSource database;

  public JdbiShop() {
    var config = new HikariConfig();
    config.setJdbcUrl("jdbc:h2:mem:recipes;LOCK_TIMEOUT=20000");
    database = new HikariDataSource(config);
    jdbi = Jdbi.create(database);
    createTables();
    Duration lockTimeout = Duration.ofSeconds(20); // generous, for slow machines
    var store = JdbiStore.of(database).joining(jdbi).lockTimeout(lockTimeout).build();
    engine = OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build();
    fixtures = ShopFixtures.over(engine);
  }

  private void createTables() {
    if (DUMP.get() == null) {
      Schema.in(database).migrate();
      DUMP.set(jdbi.withHandle(handle -> handle.select("SCRIPT").mapTo(String.class).list()));
    } else {
      jdbi.useHandle(
          handle -> {
            Batch batch = handle.createBatch();
            DUMP.get().forEach(batch::add);
            batch.execute();
          });
    }
  }

  /** Executes a statement on the application's tables. */
  public void execute(String sql) {
    jdbi.useHandle(handle -> handle.execute(sql));
  }

  /** Runs {@code action} once, before the first statement that contains {@code sql}. */
  public void before(String sql, Runnable action) {
    var done = new AtomicBoolean();
    jdbi.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (context.getRenderedSql().contains(sql) && !done.getAndSet(true)) {
              action.run();
            }
          }
        });
  }

  /** Starts two tasks simultaneously, and waits for both. */
  public static void runConcurrently(Runnable one, Runnable other) {
    var start = new Phaser(2);
    Stream.of(one, other)
        .map(
            each ->
                CompletableFuture.runAsync(
                    () -> {
                      start.arriveAndAwaitAdvance();
                      each.run();
                    }))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Override
  public void close() {
    engine.close();
    database.close();
  }
}
