package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/**
 * Tests for the isolation anomalies of Adya's thesis, as the Hermitage test suite does. The checks
 * run at the store's isolation levels: READ COMMITTED for writes and REPEATABLE READ for reads.
 *
 * <p>The database must prevent some anomalies, and the store's guards (optimistic checks) prevent
 * the rest. If an anomaly is prevented only by guards or by REPEATABLE READ, a control run without
 * that protection must reproduce the anomaly, which proves that the check can detect it.
 */
final class IsolationAnomalyCheck {
  private static final int WRITE = Connection.TRANSACTION_READ_COMMITTED;
  private static final int READ = Connection.TRANSACTION_REPEATABLE_READ;

  private final DataSource database;
  private final OrderingStore store;
  private final List<Long> options;
  private final Set<String> prevented = new LinkedHashSet<>();
  private final Set<String> unexpected = new LinkedHashSet<>();

  private IsolationAnomalyCheck(DataSource database, OrderingStore store, List<Long> options) {
    this.database = database;
    this.store = store;
    this.options = options;
  }

  /** A transaction interleaving that tries to produce one anomaly. */
  @FunctionalInterface
  private interface Attempt {
    boolean happens() throws Exception;
  }

  /** Runs every anomaly check {@code times} times. */
  static SoakResult run(ScriptedDatabaseServer server, int times) throws Exception {
    try (HikariDataSource pool = SoakFixture.pool(server.url())) {
      SoakFixture.open(pool);
      OrderingStore store = JdbiStore.of(pool).build();
      var anomalies = new IsolationAnomalyCheck(pool, store, options(store));
      for (int i = 0; i < times; i++) {
        anomalies.runAllChecks();
      }
      return anomalies.result();
    }
  }

  private static List<Long> options(OrderingStore store) {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      NewProduct product =
          NewProduct.of("Acme", "Cup").option("red", Money.of(1), 1).option("blue", Money.of(1), 1);
      return engine.catalog().add(product).orElseThrow().options().stream()
          .map(option -> option.id().value())
          .toList();
    }
  }

  private SoakResult result() {
    return new SoakResult(
        unexpected.isEmpty(),
        "prevented: %s%s"
            .formatted(
                String.join(", ", prevented),
                unexpected.isEmpty() ? "" : "; NOT AS EXPECTED: " + String.join(", ", unexpected)));
  }

  private void runAllChecks() throws Exception {
    expectPrevented("dirty write (G0)", this::dirtyWrite);
    expectPrevented("aborted read (G1a)", this::abortedRead);
    expectPrevented("intermediate read (G1b)", this::intermediateRead);
    expectPrevented("circular reads (G1c)", this::circularReads);
    expectPrevented("read skew (G-single)", () -> readSkew(READ));
    expectPrevented("lost update (P4)", this::guardedLostUpdate);
    expectPrevented("write skew (G2-item)", this::guardedWriteSkew);
    expectReproduced("read skew at READ COMMITTED", () -> readSkew(WRITE));
    expectReproduced("lost update without guards", this::lostUpdate);
    expectReproduced("write skew without guards", this::writeSkew);
  }

  private void expectPrevented(String anomaly, Attempt attempt) throws Exception {
    (happens(attempt) ? unexpected : prevented).add(anomaly);
  }

  private void expectReproduced(String anomaly, Attempt attempt) throws Exception {
    if (!happens(attempt)) {
      unexpected.add(anomaly);
    }
  }

  private boolean happens(Attempt attempt) throws Exception {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("DROP TABLE IF EXISTS anomaly");
      statement.execute("CREATE TABLE anomaly (id BIGINT PRIMARY KEY, amount BIGINT NOT NULL)");
      statement.execute("INSERT INTO anomaly VALUES (1, 10), (2, 20)");
    }
    return attempt.happens();
  }

  private boolean dirtyWrite() throws Exception {
    try (var first = new Transaction(WRITE);
        var second = new Transaction(WRITE)) {
      first.set(1, 11);
      var other =
          new FutureTask<>(
              () -> {
                second.set(1, 12);
                second.set(2, 22);
                second.commit();
                return null;
              });
      new Thread(other).start();
      try {
        other.get(200, TimeUnit.MILLISECONDS);
      } catch (TimeoutException waitsForTheFirst) {
        // Expected: the second transaction is blocked by the first transaction's row lock.
      }
      first.set(2, 21);
      first.commit();
      other.get(1, TimeUnit.MINUTES);
      return first.get(2) - first.get(1) != 10;
    }
  }

  private boolean abortedRead() throws SQLException {
    try (var first = new Transaction(WRITE);
        var second = new Transaction(WRITE)) {
      first.set(1, 101);
      long seen = second.get(1);
      first.rollback();
      return seen == 101 || second.get(1) == 101;
    }
  }

  private boolean intermediateRead() throws SQLException {
    try (var first = new Transaction(WRITE);
        var second = new Transaction(WRITE)) {
      first.set(1, 101);
      long seen = second.get(1);
      first.set(1, 11);
      first.commit();
      return seen == 101 || second.get(1) != 11;
    }
  }

  private boolean circularReads() throws SQLException {
    try (var first = new Transaction(WRITE);
        var second = new Transaction(WRITE)) {
      first.set(1, 11);
      second.set(2, 22);
      return first.get(2) == 22 && second.get(1) == 11;
    }
  }

  private boolean readSkew(int isolation) throws SQLException {
    try (var reader = new Transaction(isolation);
        var writer = new Transaction(WRITE)) {
      long one = reader.get(1);
      writer.set(1, 12);
      writer.set(2, 18);
      writer.commit();
      return one + reader.get(2) != 30;
    }
  }

  private boolean lostUpdate() throws SQLException {
    try (var first = new Transaction(WRITE);
        var second = new Transaction(WRITE)) {
      long seen = first.get(1);
      long alsoSeen = second.get(1);
      first.set(1, seen + 1);
      first.commit();
      second.set(1, alsoSeen + 1);
      second.commit();
      return first.get(1) == seen + 1;
    }
  }

  private boolean writeSkew() throws SQLException {
    try (var first = new Transaction(WRITE);
        var second = new Transaction(WRITE)) {
      boolean isEnough = first.get(1) + first.get(2) >= 30;
      boolean isAlsoEnough = second.get(1) + second.get(2) >= 30;
      first.set(1, isEnough ? -10 : 10);
      second.set(2, isAlsoEnough ? -10 : 20);
      first.commit();
      second.commit();
      return first.get(1) + first.get(2) < 0;
    }
  }

  /**
   * Returns whether the store allows a lost update: two commits raise a price, based on the same
   * read.
   */
  private boolean guardedLostUpdate() {
    ProductOptionRow seen = option(0);
    return areBothAccepted(
        Changes.builder().update(Table.PRODUCT_OPTIONS, seen, raised(seen)),
        Changes.builder().update(Table.PRODUCT_OPTIONS, seen, raised(seen)));
  }

  /**
   * Returns whether the store allows write skew: two commits read the same rows, and each commit
   * updates a different row.
   */
  private boolean guardedWriteSkew() {
    ProductOptionRow red = option(0);
    ProductOptionRow blue = option(1);
    return areBothAccepted(
        Changes.builder()
            .update(Table.PRODUCT_OPTIONS, red, raised(red))
            .update(Table.PRODUCT_OPTIONS, blue, blue),
        Changes.builder()
            .update(Table.PRODUCT_OPTIONS, red, red)
            .update(Table.PRODUCT_OPTIONS, blue, raised(blue)));
  }

  private ProductOptionRow option(int index) {
    return Objects.requireNonNull(store.queries().find(Table.PRODUCT_OPTIONS, options.get(index)));
  }

  private static ProductOptionRow raised(ProductOptionRow option) {
    return option.withPrice(option.price() + 1, Instant.now());
  }

  private boolean areBothAccepted(Changes.Builder first, Changes.Builder second) {
    store.commit(first.build());
    try {
      store.commit(second.build());
      return true;
    } catch (StoreGuardException changed) {
      return false;
    }
  }

  /**
   * A plain JDBC transaction on the test table, whose two rows start with the amounts 10 and 20.
   */
  private final class Transaction implements AutoCloseable {
    private final Connection connection;

    Transaction(int isolation) throws SQLException {
      connection = database.getConnection();
      connection.setTransactionIsolation(isolation);
      connection.setAutoCommit(false);
    }

    long get(long id) throws SQLException {
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("SELECT amount FROM anomaly WHERE id = " + id)) {
        row.next();
        return row.getLong(1);
      }
    }

    void set(long id, long amount) throws SQLException {
      try (Statement statement = connection.createStatement()) {
        statement.execute("UPDATE anomaly SET amount = " + amount + " WHERE id = " + id);
      }
    }

    void commit() throws SQLException {
      connection.commit();
    }

    void rollback() throws SQLException {
      connection.rollback();
    }

    @Override
    public void close() throws SQLException {
      rollback();
      connection.close();
    }
  }
}
