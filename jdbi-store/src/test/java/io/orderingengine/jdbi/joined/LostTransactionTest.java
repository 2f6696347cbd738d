package io.orderingengine.jdbi.joined;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static io.orderingengine.jdbi.fixture.AgroalJtaPools.REGISTRY;
import static io.orderingengine.jdbi.fixture.AgroalJtaPools.TRANSACTIONS;
import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.agroal.api.AgroalDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.AgroalJtaPools;
import io.orderingengine.jdbi.fixture.ApplicationNotesTable;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import jakarta.transaction.RollbackException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Tests that nothing is stored if the application catches a {@link HostTransactionLostException}
 * and commits, even if the database itself reported no error. All transactions run at REPEATABLE
 * READ.
 */
@Tag("everything")
class LostTransactionTest {
  private DatabaseKind kind;
  private TestDatabase database;
  private MugShopFixture other;

  private void open(DatabaseKind kind) throws SQLException {
    this.kind = kind;
    database = kind.take();
    ApplicationNotesTable.create(database);
    other =
        new MugShopFixture(
            database.store(database.dataSource()).allowSeparateCommits(true).build());
  }

  @AfterEach
  void close() throws Exception {
    if (TRANSACTIONS.getTransaction() != null) {
      TRANSACTIONS.rollback();
    }
    other.close();
    ApplicationNotesTable.drop(database);
    database.close();
  }

  private void refundChangedOrder(OrderingEngine joined, OrderId order) {
    assertThat(joined.orders().find(order)).isPresent();
    other.engine.orders().refundGoodwill(order, Money.of(1)).orElseThrow();
    joined.orders().refundGoodwill(order, Money.of(1)).orElseThrow();
  }

  /**
   * Returns engine calls that abort the application's transaction, because they refund an order
   * that has changed since the snapshot.
   */
  private Consumer<OrderingEngine> staleOrder() {
    Checkout cart = Checkout.by(other.user).item(other.mug, 100);
    OrderId order = other.engine.orders().checkout(cart).orElseThrow().id();
    return joined -> refundChangedOrder(joined, order);
  }

  @OnEachDatabase
  void transactionIsAbortedIfOrderChangedAfterSnapshot(DatabaseKind kind) throws SQLException {
    open(kind);
    assertNoFrameworkCommitsAnything(staleOrder());
  }

  /**
   * On PostgreSQL, the commit fails because the idempotency key already exists. On H2, the
   * transaction sees the key, but not the order that was created with it.
   */
  @OnEachDatabase({H2, POSTGRESQL})
  void transactionIsAbortedIfIdempotencyKeyIsNewerThanSnapshot(DatabaseKind kind)
      throws SQLException {
    open(kind);
    assertNoFrameworkCommitsAnything(this::retryHiddenCheckout);
  }

  private void retryHiddenCheckout(OrderingEngine joined) {
    String key = newKey();
    assertThat(joined.orders().find(OrderId.of(987_654_321))).isEmpty();
    other.buy(key).orElseThrow();
    joined.orders().checkout(Checkout.by(other.user).item(other.mug, 1), key).orElseThrow();
  }

  @OnEachDatabase(POSTGRESQL)
  void transactionIsAbortedIfRetriedCheckoutSeesStaleBalance(DatabaseKind kind)
      throws SQLException {
    open(kind);
    List<UserId> poor =
        Stream.generate(this::register).limit(TransactionFramework.values().length).toList();
    Iterator<UserId> users = poor.iterator();
    assertNoFrameworkCommitsAnything(
        joined -> {
          UserId bob = users.next();
          Checkout cart = Checkout.by(bob).item(other.mug, 1);
          other.engine.balances().topUp(bob, Money.of(1)).orElseThrow();
          other.engine.orders().checkout(cart, "cart-17").orElseThrow();
          joined.orders().checkout(cart, "cart-17").orElseThrow();
        });
  }

  @OnEachDatabase(H2)
  void transactionIsAbortedIfCouponIsMissingFromSnapshot(DatabaseKind kind) throws SQLException {
    open(kind);
    CouponId id = other.engine.coupons().create(NewCoupon.of(Money.of(1), 1)).orElseThrow().id();
    IssuedCouponId issued = other.engine.coupons().issue(id, other.user).orElseThrow().id();
    TransactionFramework.Transactions transactions =
        TransactionFramework.PLAIN_JDBC.over(database.dataSource());
    var store = new WithoutCoupons(transactions.joining().tablePrefix(database.prefix()).build());
    try (OrderingEngine joined =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      transactions.run(
          connection -> {
            abortAndKeepWriting(
                connection, () -> assertThat(joined.coupons().findIssued(issued)).isPresent());
            return issued;
          });
    }
    assertThat(ApplicationNotesTable.in(database)).isEmpty();
  }

  /**
   * A store that hides all coupons. It simulates a transaction that sees an issued coupon, but
   * whose snapshot of the coupon table is too old to contain the coupon itself.
   */
  private static final class WithoutCoupons extends ForwardingStore {
    WithoutCoupons(OrderingStore store) {
      super(store);
    }

    @Override
    public OrderingStore joined() {
      OrderingStore joined = super.joined();
      return joined == null ? null : new WithoutCoupons(joined);
    }

    @Override
    public StoreQueries queries() {
      return (StoreQueries)
          Proxy.newProxyInstance(
              StoreQueries.class.getClassLoader(),
              new Class<?>[] {StoreQueries.class},
              (self, method, arguments) ->
                  Table.COUPONS.equals(arguments[0])
                      ? List.of()
                      : method.invoke(store().queries(), arguments));
    }
  }

  /**
   * With {@code autosave=always}, pgjdbc rolls back only the failed statement, so an SQL error
   * alone does not abort the transaction.
   */
  @OnEachDatabase(POSTGRESQL)
  void abortedTransactionIsNotCommittedEvenIfAutosaveIsOn(DatabaseKind kind) throws SQLException {
    open(kind);
    DataSource autosaving = DatabaseKind.at(kind.url() + "&autosave=always");
    assertNoFrameworkCommitsAnything(autosaving, this::retryHiddenCheckout);
  }

  private UserId register() {
    return other.engine.users().register(NewUser.named("Bob")).orElseThrow().id();
  }

  private void assertNoFrameworkCommitsAnything(Consumer<OrderingEngine> calls)
      throws SQLException {
    assertNoFrameworkCommitsAnything(database.dataSource(), calls);
  }

  private void assertNoFrameworkCommitsAnything(DataSource pool, Consumer<OrderingEngine> calls)
      throws SQLException {
    for (TransactionFramework framework : TransactionFramework.values()) {
      TransactionFramework.Transactions transactions = framework.over(pool);
      try (OrderingEngine joined = engine(transactions.joining())) {
        transactions.run(
            connection -> {
              connection.setTransactionIsolation(TRANSACTION_REPEATABLE_READ);
              abortAndKeepWriting(connection, () -> calls.accept(joined));
              return framework;
            });
      }
      assertThat(ApplicationNotesTable.in(database)).as("committed by %s", framework).isEmpty();
    }
  }

  private OrderingEngine engine(JdbiStoreBuilder store) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store.tablePrefix(database.prefix()).build())
        .build();
  }

  /**
   * Inserts an application row, asserts that {@code calls} throws {@code
   * HostTransactionLostException}, and then tries to insert a second row. Skips the second insert
   * on H2, which cannot reject writes after a rollback.
   */
  private void abortAndKeepWriting(Connection connection, Runnable calls) throws SQLException {
    ApplicationNotesTable.write(connection, database, 1);
    assertThatThrownBy(calls::run).isInstanceOf(HostTransactionLostException.class);
    if (kind != H2) {
      var unused = catchThrowable(() -> ApplicationNotesTable.write(connection, database, 2));
    }
  }

  @OnEachDatabase
  void abortedJtaTransactionIsNotCommitted(DatabaseKind kind) throws Exception {
    open(kind);
    for (boolean xa : List.of(false, true)) {
      try (AgroalDataSource pool = AgroalJtaPools.atRepeatableRead(kind, url(), xa);
          OrderingEngine joined =
              engine(JdbiStore.of(pool).joiningJta(REGISTRY::getTransactionStatus))) {
        abortJtaTransaction(pool, joined);
        var unused = catchThrowable(TRANSACTIONS::commit);
        assertThat(ApplicationNotesTable.in(database)).as("committed, XA: %s", xa).isEmpty();

        abortJtaTransaction(pool, joined);
        TRANSACTIONS.rollback();
        assertNextTransactionCommits(joined);
      }
    }
  }

  @OnEachDatabase
  void abortedJtaTransactionIsMarkedForRollback(DatabaseKind kind) throws Exception {
    open(kind);
    for (boolean xa : List.of(false, true)) {
      try (AgroalDataSource pool = AgroalJtaPools.atRepeatableRead(kind, url(), xa);
          OrderingEngine joined =
              engine(
                  JdbiStore.of(pool)
                      .joiningJta(REGISTRY::getTransactionStatus, REGISTRY::setRollbackOnly))) {
        abortJtaTransaction(pool, joined);
        assertThatThrownBy(TRANSACTIONS::commit).isInstanceOf(RollbackException.class);
        assertThat(ApplicationNotesTable.in(database)).isEmpty();
        assertNextTransactionCommits(joined);
      }
    }
  }

  private void abortJtaTransaction(DataSource pool, OrderingEngine joined) throws Exception {
    Consumer<OrderingEngine> calls = staleOrder();
    TRANSACTIONS.begin();
    try (Connection connection = pool.getConnection()) {
      abortAndKeepWriting(connection, () -> calls.accept(joined));
    }
  }

  private void assertNextTransactionCommits(OrderingEngine joined) throws Exception {
    TRANSACTIONS.begin();
    Checkout cart = Checkout.by(other.user).item(other.mug, 1);
    OrderId order = joined.orders().checkout(cart).orElseThrow().id();
    TRANSACTIONS.commit();
    assertThat(other.engine.orders().find(order)).isPresent();
  }

  private String url() throws SQLException {
    try (Connection connection = database.dataSource().getConnection()) {
      return kind == H2 ? connection.getMetaData().getURL() : kind.url();
    }
  }
}
