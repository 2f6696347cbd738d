package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests commits that end in an error and may or may not have taken effect. Each subclass runs these
 * tests on one database.
 */
abstract class UnknownCommitSuite {
  final DataSource database;
  private final AtomicReference<Fault> next = new AtomicReference<>();
  private final AtomicInteger commits = new AtomicInteger();

  private final TestDatabase tables;
  private final int cancelledErrorCode;

  enum Fault {
    COMMITTED,
    /**
     * The commit takes effect, but is reported as cancelled. MariaDB can report a statement timeout
     * or a KILL even though the transaction has already committed.
     */
    COMMITTED_AND_CANCELLED,
    NOT_COMMITTED
  }

  /**
   * Borrows the tables.
   *
   * @param cancelledErrorCode the database's error code for a cancelled statement
   */
  UnknownCommitSuite(DatabaseKind kind, int cancelledErrorCode) {
    tables = kind.take();
    database = tables.unpooled();
    this.cancelledErrorCode = cancelledErrorCode;
  }

  @AfterEach
  void returnTables() {
    tables.close();
  }

  Object execute(String sql, Callable<Object> proceed) throws Exception {
    if (!sql.contains("COMMIT")) {
      return proceed.call();
    }
    commits.incrementAndGet();
    Fault fault = next.getAndSet(null);
    Object result = fault == Fault.NOT_COMMITTED ? null : proceed.call();
    if (fault == Fault.COMMITTED_AND_CANCELLED) {
      throw new SQLException("the statement was cancelled", "70100", cancelledErrorCode);
    }
    if (fault != null) {
      throw new SQLException("the answer is lost", "08006");
    }
    return result;
  }

  /**
   * Asserts that a checkout sells exactly one mug despite the fault. Also asserts that the store
   * makes one extra commit. That commit checks whether the failed commit took effect, and prevents
   * it from taking effect later.
   */
  void assertSoldOne(DataSource dataSource, Fault fault) {
    OrderingStore store = tables.store(dataSource).build();
    try (var shop = new MugShopFixture(store, Duration.ofSeconds(10));
        OrderingStore verificationStore = tables.open()) {
      int before = commits.get();
      next.set(fault);
      shop.assertSells();
      shop.assertSold(verificationStore, 1);
      assertThat(commits.get() - before)
          .as("commits")
          .isEqualTo(fault == Fault.NOT_COMMITTED ? 3 : 2);
    }
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void orderIsStoredOnceDespiteCommitError(Fault fault) {
    assertSoldOne(JdbcProxy.statements(database, this::execute), fault);
  }
}
