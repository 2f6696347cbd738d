package io.orderingengine.examples.demos;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Measures the database's throughput without the engine, as a baseline. Concurrent callers
 * decrement the same stock row, each on its own connection.
 */
final class PlainUpdateBaseline {
  private static final long WARM_UP = TimeUnit.SECONDS.toNanos(2);
  private static final long MEASURED = TimeUnit.SECONDS.toNanos(5);

  private PlainUpdateBaseline() {}

  static long perSecond(DatabaseDemoStorage database, int callers, PrintStream out) {
    String table = database.table("bare");
    execute(database, "CREATE TABLE " + table + " (id INT PRIMARY KEY, stock BIGINT NOT NULL)");
    execute(database, "INSERT INTO " + table + " VALUES (1, 1000000000)");
    long begin = System.nanoTime() + WARM_UP;
    List<Callable<Long>> tasks =
        Collections.nCopies(callers, () -> updates(database, table, begin));
    try {
      List<Long> updates = ParallelTaskRunner.run("plain UPDATE", callers, tasks, out);
      execute(database, "DROP TABLE " + table); // the engine refuses an H2 file that has it
      return updates.stream().mapToLong(each -> each).sum() * 1_000_000_000 / MEASURED;
    } catch (IllegalStateException refused) {
      throw new BadOptionException(
          "callers", "asks for more connections than the server has: " + refused.getMessage());
    }
  }

  private static void execute(DatabaseDemoStorage database, String sql) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException refused) {
      throw new IllegalStateException(refused);
    }
  }

  private static long updates(DatabaseDemoStorage database, String table, long begin)
      throws SQLException {
    String sql = "UPDATE " + table + " SET stock = stock - 1 WHERE id = 1 AND stock > 0";
    try (Connection connection = database.connect();
        PreparedStatement update = connection.prepareStatement(sql)) {
      long updates = 0;
      long time = System.nanoTime() - begin;
      while (time < MEASURED) {
        update.executeUpdate();
        time = System.nanoTime() - begin;
        updates += time < 0 ? 0 : 1;
      }
      return updates;
    }
  }
}
