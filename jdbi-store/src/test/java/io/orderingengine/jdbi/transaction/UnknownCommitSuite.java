package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commits that end in an error, whether they took effect or not, on one kind of database. */
abstract class UnknownCommitSuite {
  final DataSource database;
  private final AtomicReference<Fault> next = new AtomicReference<>();
  private final AtomicInteger commits = new AtomicInteger();

  private final int cancelled;

  enum Fault {
    MADE,
    /** MariaDB was seen to report a timeout of statements, and a KILL, after it had committed. */
    MADE_AND_CANCELLED,
    NOT_MADE
  }

  /**
   * @param cancelled the database's code for a statement that was cancelled
   */
  UnknownCommitSuite(DataSource database, int cancelled) {
    this.database = database;
    this.cancelled = cancelled;
    Schema.in(database).createIfMissing();
  }

  Object execute(String sql, Callable<Object> proceed) throws Exception {
    if (!sql.contains("COMMIT")) {
      return proceed.call();
    }
    commits.incrementAndGet();
    Fault fault = next.getAndSet(null);
    Object result = fault == Fault.NOT_MADE ? null : proceed.call();
    if (fault == Fault.MADE_AND_CANCELLED) {
      throw new SQLException("the statement was cancelled", "70100", cancelled);
    }
    if (fault != null) {
      throw new SQLException("the answer is lost", "08006");
    }
    return result;
  }

  /** One more commit checks whether the first took effect, and prevents it from doing so later. */
  void assertSoldOne(DataSource dataSource, Fault fault) {
    OrderingStore store = JdbiStore.of(dataSource).build();
    try (var shop = new MugShopFixture(store, Duration.ofSeconds(10));
        OrderingStore books = JdbiStore.of(database).build()) {
      int before = commits.get();
      next.set(fault);
      shop.assertSells();
      shop.assertSold(books, 1);
      assertThat(commits.get() - before).as("commits").isEqualTo(fault == Fault.NOT_MADE ? 3 : 2);
    }
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void onFreshConnections(Fault fault) {
    assertSoldOne(JdbcProxy.statements(database, this::execute), fault);
  }
}
