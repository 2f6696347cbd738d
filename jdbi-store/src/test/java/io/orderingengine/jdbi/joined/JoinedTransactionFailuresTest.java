package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.DatabaseException;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.database.h2.H2;
import io.orderingengine.jdbi.fixture.ApplicationNotesTable;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests failures in the application's transaction. Each failure must throw a specific exception, so
 * that the application cannot commit part of the transaction by accident.
 */
@Tag("everything")
class JoinedTransactionFailuresTest {
  /**
   * The expected number of borrowed connections: one for the application, and two in the connection
   * reserve.
   */
  private static final int IN_USE = 3;

  /** The default lock timeout of MariaDB and MySQL. */
  private static final Duration INNODB_LOCK_TIMEOUT = Duration.ofSeconds(50);

  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

  /** Runs each task on a new thread, because the tasks wait for each other. */
  private static final Executor NEW_THREAD =
      work -> new Thread(work, "another transaction").start();

  private TestDatabase database;
  private OrderingStore verificationStore;
  private MugShopFixture shop;

  /** The connection that the store receives as the application's current connection. */
  private Connection current;

  private MugShopFixture joined;

  private void open(DatabaseKind kind) throws SQLException {
    database = kind.take();
    verificationStore = database.open();
    shop = new MugShopFixture(verificationStore, Duration.ofSeconds(4));
    ApplicationNotesTable.create(database);
    current = database.dataSource().getConnection();
    joined = joined(() -> current);
  }

  private MugShopFixture joined(HostConnection application) {
    return shop.restartedWith(
        JdbiStore.of(database.dataSource())
            .joining(tracking(application))
            .tablePrefix(database.prefix())
            .lockTimeout(SHORT_TIMEOUT)
            .build());
  }

  private void begin(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
  }

  @AfterEach
  void close() throws SQLException {
    if (database != null) {
      if (!current.isClosed()) {
        current.close();
      }
      joined.close();
      shop.close();
      ApplicationNotesTable.drop(database);
      database.close();
    }
  }

  @OnEachDatabase
  void commandIsCommittedByEngineIfNoTransactionIsActive(DatabaseKind kind) throws SQLException {
    open(kind);
    joined.buy().orElseThrow();
    MugShopFixture without = joined(() -> null);
    without.buy().orElseThrow();
    assertThat(without.engine.catalog().findOption(joined.mug)).isPresent();
    shop.assertSold(verificationStore, 2);
  }

  @OnEachDatabase
  void readsSucceedIfNoTransactionIsActive(DatabaseKind kind) throws SQLException {
    open(kind);
    assertThat(joined.engine.catalog().findOption(joined.mug)).isPresent();
    assertThat(current.getAutoCommit()).isTrue();
  }

  /** A call that leaked its connection would eventually exhaust the pool. */
  @OnEachDatabase
  void connectionsAreNotLeakedOutsideSpringTransaction(DatabaseKind kind) throws Exception {
    open(kind);
    DataSource pool = database.dataSource();
    JdbiStoreBuilder joining =
        JdbiStore.of(pool)
            .joining(tracking(() -> TransactionFramework.currentSpringConnection(pool)));
    try (OrderingStore store = joining.tablePrefix(database.prefix()).build()) {
      MugShopFixture springShop = shop.restartedWith(store);
      for (int i = 0; i < IN_USE; i++) {
        springShop.buy().orElseThrow();
        assertThat(springShop.engine.catalog().findOption(joined.mug)).isPresent();
      }
      Waits.await("the other connections are returned")
          .until(() -> database.connectionsInUse() == IN_USE);
    }
  }

  /**
   * In {@code afterCompletion} and with {@code PROPAGATION_SUPPORTS}, Spring binds a connection to
   * the thread but never commits it.
   */
  @OnEachDatabase
  void springConnectionWithoutTransactionIsNotJoined(DatabaseKind kind) throws SQLException {
    open(kind);
    var config = new HikariConfig();
    config.setDataSource(database.unpooled());
    config.setAutoCommit(false);
    try (HikariDataSource pool = new HikariDataSource(config)) {
      JdbiStoreBuilder joining =
          JdbiStore.of(pool)
              .joining(tracking(() -> TransactionFramework.currentSpringConnection(pool)));
      MugShopFixture springShop =
          shop.restartedWith(joining.tablePrefix(database.prefix()).build());
      var template = new TransactionTemplate(new DataSourceTransactionManager(pool));
      template.executeWithoutResult(
          status ->
              TransactionSynchronizationManager.registerSynchronization(
                  new TransactionSynchronization() {
                    @Override
                    public void afterCompletion(int outcome) {
                      springShop.buy().orElseThrow();
                    }
                  }));
      template.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
      template.executeWithoutResult(
          status -> {
            assertThat(DataSourceUtils.getConnection(pool)).isNotNull();
            springShop.buy().orElseThrow();
          });
    }
    shop.assertSold(verificationStore, 2);
  }

  @OnEachDatabase
  void closedConnectionCausesTransactionLostException(DatabaseKind kind) throws SQLException {
    open(kind);
    begin(current);
    current.rollback();
    current.close();
    assertLost();
    shop.assertSold(verificationStore, 0);
  }

  /** The application's own check constraint makes the database reject the command. */
  @OnEachDatabase
  void constraintViolationLeavesTransactionUsable(DatabaseKind kind) throws SQLException {
    open(kind);
    String payment = database.prefix() + "payment";
    execute("ALTER TABLE " + payment + " ADD CONSTRAINT host_wants_none CHECK (amount < 2)");
    try {
      begin(current);
      ApplicationNotesTable.write(current, database, 1);
      DatabaseException failure =
          catchThrowableOfType(
              DatabaseException.class,
              () -> joined.engine.orders().checkout(Checkout.by(joined.user).item(joined.mug, 2)));
      assertThat(failure.getMessage()).containsIgnoringCase("host_wants_none");
      ApplicationNotesTable.write(current, database, 2);
      joined.buy().orElseThrow();
      current.commit();
    } finally {
      current.rollback();
      execute("ALTER TABLE " + payment + " DROP CONSTRAINT host_wants_none");
    }
    assertThat(ApplicationNotesTable.in(database)).containsExactly(1L, 2L);
    shop.assertSold(verificationStore, 1);
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = database.dataSource().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @OnEachDatabase
  void lockTimeoutLeavesTransactionUsable(DatabaseKind kind) throws SQLException {
    open(kind);
    begin(current);
    ApplicationNotesTable.write(current, database, 1);
    try (Connection other = database.dataSource().getConnection();
        Statement statement = other.createStatement()) {
      begin(other);
      statement.execute("SELECT id FROM " + database.prefix() + "product_details FOR UPDATE");
      assertThatThrownBy(joined::buy).isInstanceOf(StoreTimeoutException.class);
      other.rollback();
    }
    joined.buy().orElseThrow();
    current.commit();
    assertThat(ApplicationNotesTable.in(database)).containsExactly(1L);
    shop.assertSold(verificationStore, 1);
  }

  /** At SERIALIZABLE, InnoDB locks the rows that a query reads. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL})
  void lockTimeoutAlsoAppliesToQueries(DatabaseKind kind) throws SQLException {
    open(kind);
    begin(current);
    current.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    try (Connection other = database.dataSource().getConnection();
        Statement statement = other.createStatement()) {
      begin(other);
      statement.execute("SELECT id FROM " + database.prefix() + "product_details FOR UPDATE");
      long begin = System.nanoTime();
      assertThatThrownBy(() -> joined.engine.catalog().findOption(joined.mug))
          .isInstanceOf(StoreTimeoutException.class);
      assertThat(Duration.ofNanos(System.nanoTime() - begin))
          .isLessThan(INNODB_LOCK_TIMEOUT.dividedBy(2));
      other.rollback();
    }
    assertThat(joined.engine.catalog().findOption(joined.mug)).isPresent();
    current.commit();
  }

  /**
   * A proxy injects the serialization failure, because at READ COMMITTED only an application's
   * trigger could cause a real one.
   */
  @OnEachDatabase
  void serializationFailureCausesTransactionLostException(DatabaseKind kind) throws SQLException {
    open(kind);
    var failing = new AtomicBoolean(true);
    Connection connection = current;
    Connection lossy =
        JdbcProxy.of(
            Connection.class,
            connection,
            (method, proceed) -> {
              if (failing.get() && method.endsWith("Statement")) {
                throw new SQLException("could not serialize access", "40001", 1213);
              }
              return proceed.call();
            });
    begin(connection);
    ApplicationNotesTable.write(connection, database, 1);
    current = lossy;
    assertLost();
    failing.set(false);
    connection.rollback();
    joined.buy().orElseThrow();
    connection.commit();
    assertThat(ApplicationNotesTable.in(database)).isEmpty();
    shop.assertSold(verificationStore, 1);
  }

  private void assertLost() {
    assertThatThrownBy(joined::buy)
        .isInstanceOf(HostTransactionLostException.class)
        .hasMessageContaining("roll back and run your transaction again");
  }

  @OnEachDatabase
  void killedConnectionCausesTransactionLostException(DatabaseKind kind) throws Exception {
    open(kind);
    current.close();
    current = database.unpooled().getConnection();
    begin(current);
    ApplicationNotesTable.write(current, database, 1);
    joined.buy().orElseThrow();
    kind.kill(current, database.dataSource());
    assertLost();
    current.abort(Runnable::run);
    assertThat(ApplicationNotesTable.in(database)).isEmpty();
    shop.assertSold(verificationStore, 0);
  }

  /**
   * Two transactions top up the same two users in opposite order. The database aborts one
   * transaction, or both time out if it detects the deadlock too late. An aborted transaction
   * stores nothing, even if the application commits it. The retry tops up the users in a fixed
   * order, so that the deadlock cannot recur.
   */
  @OnEachDatabase
  void deadlockedTransactionsSucceedOnRetry(DatabaseKind kind) throws Exception {
    open(kind);
    TransactionFramework.Transactions transactions =
        TransactionFramework.PLAIN_JDBC.over(database.dataSource());
    JdbiStoreBuilder joining = transactions.joining().tablePrefix(database.prefix());
    try (MugShopFixture both = shop.restartedWith(joining.build())) {
      UserId bob = shop.engine.users().register(NewUser.named("Bob")).orElseThrow().id();
      var firstLockTaken = new CyclicBarrier(2);
      var lost = new AtomicInteger();
      CompletableFuture<Void> one =
          CompletableFuture.runAsync(
              () -> topUp(transactions, both, 1, List.of(both.user, bob), firstLockTaken, lost),
              NEW_THREAD);
      CompletableFuture<Void> other =
          CompletableFuture.runAsync(
              () -> topUp(transactions, both, 2, List.of(bob, both.user), firstLockTaken, lost),
              NEW_THREAD);
      CompletableFuture.allOf(one, other).get(1, TimeUnit.MINUTES);
      assertThat(lost.get()).as("transactions that were run again").isBetween(1, 2);
      assertThat(ApplicationNotesTable.in(database)).containsExactly(1L, 2L);
      assertThat(verificationStore.queries().find(Table.BALANCES, bob.value()).balance())
          .isEqualTo(2);
      shop.assertSold(verificationStore, 0);
    }
  }

  private void topUp(
      TransactionFramework.Transactions transactions,
      MugShopFixture shop,
      long note,
      List<UserId> users,
      CyclicBarrier firstLockTaken,
      AtomicInteger lost) {
    try {
      boolean done = false;
      for (int attempt = 1; !done; attempt++) {
        boolean first = attempt == 1;
        List<UserId> order =
            first ? users : users.stream().sorted(Comparator.comparing(UserId::value)).toList();
        done =
            transactions.run(
                connection -> {
                  ApplicationNotesTable.write(connection, database, note);
                  try {
                    shop.engine.balances().topUp(order.get(0), Money.of(1)).orElseThrow();
                    if (first) {
                      await(firstLockTaken);
                    }
                    shop.engine.balances().topUp(order.get(1), Money.of(1)).orElseThrow();
                    return true;
                  } catch (HostTransactionLostException e) {
                    lost.incrementAndGet();
                    commitLostTransaction(connection);
                    assertThat(ApplicationNotesTable.in(database)).doesNotContain(note);
                    return false;
                  } catch (StoreTimeoutException e) {
                    lost.incrementAndGet();
                    connection.rollback();
                    return false;
                  }
                });
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Tries to commit a transaction that has already been aborted. Some databases reject the commit,
   * and on the others the commit has no effect.
   */
  private void commitLostTransaction(Connection connection) throws SQLException {
    if (!connection.getMetaData().getDatabaseProductName().equals("H2")) {
      assertThatThrownBy(() -> ApplicationNotesTable.write(connection, database, 99))
          .as("a write after the loss")
          .isInstanceOf(SQLException.class);
    }
    try {
      connection.commit();
    } catch (SQLException refused) {
      assertThat(refused.getSQLState()).isNotNull();
    }
  }

  private static void await(CyclicBarrier barrier) {
    try {
      barrier.await(30, TimeUnit.SECONDS);
    } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Two transactions register the same user. The second waits for the first, and then returns the
   * user that the first created.
   */
  @OnEachDatabase
  void duplicateExternalIdLeavesTransactionUsable(DatabaseKind kind) throws Exception {
    open(kind);
    TransactionFramework.Transactions transactions =
        TransactionFramework.PLAIN_JDBC.over(database.dataSource());
    JdbiStoreBuilder joining = transactions.joining().tablePrefix(database.prefix());
    NewUser bob = NewUser.named("Bob").externalId("bob");
    try (MugShopFixture both =
        shop.restartedWith(joining.lockTimeout(Duration.ofSeconds(20)).build())) {
      begin(current);
      joined.engine.users().register(bob).orElseThrow();
      CompletableFuture<UserId> second =
          CompletableFuture.supplyAsync(
              () -> registerInTransaction(transactions, both, bob), NEW_THREAD);
      Waits.await("the second transaction waits for the first")
          .until(() -> second.isDone() || isInsertWaiting(kind));
      current.commit();
      UserId found = shop.engine.users().findByExternalId("bob").orElseThrow().id();
      assertThat(second.get(1, TimeUnit.MINUTES)).isEqualTo(found);
      assertThat(ApplicationNotesTable.in(database)).containsExactly(1L);
    }
  }

  private UserId registerInTransaction(
      TransactionFramework.Transactions transactions, MugShopFixture shop, NewUser user) {
    try {
      return transactions.run(
          connection -> {
            ApplicationNotesTable.write(connection, database, 1);
            return shop.engine.users().register(user).orElseThrow().id();
          });
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean isInsertWaiting(DatabaseKind kind) {
    String ours = " LIKE '%" + database.prefix() + "%'";
    String writing =
        switch (kind) {
          case H2 -> "INFORMATION_SCHEMA.SESSIONS WHERE EXECUTING_STATEMENT LIKE 'INSERT %'";
          case POSTGRESQL -> "pg_stat_activity WHERE wait_event_type = 'Lock' AND query" + ours;
          case MARIADB, MYSQL, MYSQL_PLAIN_URL ->
              "INFORMATION_SCHEMA.PROCESSLIST WHERE ID <> CONNECTION_ID() AND INFO LIKE '%INSERT"
                  + " %' AND INFO"
                  + ours;
        };
    return !TestSql.query(database.unpooled(), "SELECT 1 FROM " + writing).isEmpty();
  }

  /**
   * Bob tops up and buys a mug after the transaction has taken its snapshot, so the snapshot still
   * shows an empty balance. When the transaction retries Bob's checkout, the engine must not reject
   * it for insufficient balance. {@link StaleSnapshotTest} covers the databases that can read rows
   * newer than the snapshot.
   */
  @OnEachDatabase({DatabaseKind.H2, DatabaseKind.POSTGRESQL})
  void retriedCheckoutIsNotRejectedWhenSnapshotIsStale(DatabaseKind kind) throws SQLException {
    open(kind);
    UserId bob = shop.engine.users().register(NewUser.named("Bob")).orElseThrow().id();
    Checkout cart = Checkout.by(bob).item(shop.mug, 1);
    begin(current);
    current.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    assertThat(joined.engine.balances().find(bob).orElseThrow().amount()).isEqualTo(Money.ZERO);
    shop.engine.balances().topUp(bob, Money.of(1)).orElseThrow();
    Order first = shop.engine.orders().checkout(cart, "cart-17").orElseThrow();
    assertThat(joined.engine.orders().checkout(cart).rejection())
        .as("without a key")
        .containsInstanceOf(InsufficientBalance.class);
    try {
      // The retry can succeed on H2, which takes a separate snapshot of each table on its first
      // read. The transaction can therefore see the new idempotency key.
      assertThat(joined.engine.orders().checkout(cart, "cart-17").orElseThrow()).isEqualTo(first);
      assertThat(kind).isEqualTo(DatabaseKind.H2);
    } catch (HostTransactionLostException old) {
      assertThat(old).hasMessageContaining("run your transaction again");
    }
    current.rollback();
    assertThat(joined.engine.orders().checkout(cart, "cart-17").orElseThrow()).isEqualTo(first);
    current.commit();
    shop.assertSold(verificationStore, 1);
  }

  /**
   * On H2, the transaction sees the idempotency key, but not the order that was created with it.
   */
  @OnEachDatabase({DatabaseKind.H2, DatabaseKind.POSTGRESQL})
  void retriedCheckoutThrowsIfOriginalOrderIsNewerThanSnapshot(DatabaseKind kind)
      throws SQLException {
    open(kind);
    Checkout cart = Checkout.by(shop.user).item(shop.mug, 1);
    begin(current);
    current.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    assertThat(joined.engine.orders().find(OrderId.of(1))).isEmpty();
    Order first = shop.engine.orders().checkout(cart, "cart-17").orElseThrow();
    assertThatThrownBy(() -> joined.engine.orders().checkout(cart, "cart-17"))
        .isInstanceOf(HostTransactionLostException.class);
    current.rollback();
    assertThat(joined.engine.orders().checkout(cart, "cart-17").orElseThrow()).isEqualTo(first);
    current.commit();
    shop.assertSold(verificationStore, 1);
  }

  @OnEachDatabase
  void asyncCallsInTransactionAreUnsupported(DatabaseKind kind) throws SQLException {
    open(kind);
    begin(current);
    assertThatThrownBy(
            () ->
                joined.engine.orders().checkoutAsync(Checkout.by(joined.user).item(joined.mug, 1)))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("without Async");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void transactionAwareDataSourceProxyIsRejected(boolean wrapped) {
    DataSource pool = H2Databases.inMemory();
    Schema.in(pool).migrate();
    var proxy = new TransactionAwareDataSourceProxy(pool);
    DataSource given = wrapped ? new DelegatingDataSource(proxy) : proxy;
    List<ThrowingCallable> uses =
        List.of(() -> JdbiStore.of(given).build(), () -> Schema.in(given));
    for (ThrowingCallable use : uses) {
      assertThatThrownBy(use)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("TransactionAwareDataSourceProxy")
          .hasMessageContaining("JdbiStore.of(target).joining(SpringTransactions.of(");
    }
  }
}
