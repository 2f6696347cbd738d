package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A shop with two engines on the same tables. One engine joins Spring transactions at the
 * database's default isolation level, and the other simulates a second process.
 */
public final class TransactionalShopFixture implements AutoCloseable {
  /** A generous timeout, because other tests share the machine. */
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);

  public final TestDatabase tables;
  public final OrderingEngine engine;
  public final OrderingEngine otherProcess;
  public final JdbcTemplate jdbc;
  private final TransactionTemplate transactions;

  public TransactionalShopFixture(DatabaseKind kind) {
    this(kind, COMMAND_TIMEOUT, UnaryOperator.identity());
  }

  public TransactionalShopFixture(
      DatabaseKind kind, Duration commandTimeout, UnaryOperator<JdbiStoreBuilder> settings) {
    tables = kind.take();
    DataSource pool = tables.dataSource();
    JdbiStoreBuilder store =
        JdbiStore.of(pool)
            .tablePrefix(tables.prefix())
            .joining(tracking(() -> TransactionFramework.currentSpringConnection(pool)));
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(settings.apply(store).build())
            .commandTimeout(commandTimeout)
            .events(true)
            .build();
    otherProcess =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(tables.store(pool).allowSeparateCommits(true).build())
            .commandTimeout(COMMAND_TIMEOUT)
            .build();
    jdbc = new JdbcTemplate(pool);
    transactions = new TransactionTemplate(new DataSourceTransactionManager(pool));
  }

  /**
   * Runs work in a transaction that has already read a table, and therefore may have a snapshot.
   */
  public <R> R inTransaction(Supplier<R> work) {
    return transactions.execute(
        status -> {
          jdbc.queryForObject("SELECT COUNT(*) FROM " + tables.prefix() + "user", Long.class);
          return work.get();
        });
  }

  /**
   * Starts a transaction and takes its snapshot. Then runs {@code change}, which simulates another
   * process, and finally runs {@code work} in the transaction.
   */
  public <R> R after(Runnable change, Supplier<R> work) {
    return inTransaction(
        () -> {
          change.run();
          return work.get();
        });
  }

  /** Runs work in a transaction on a new thread. */
  <R> CompletableFuture<R> concurrently(Supplier<R> work) {
    return CompletableFuture.supplyAsync(
        () -> inTransaction(work), task -> new Thread(task, "another request").start());
  }

  public UserId user(long balance) {
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(balance));
    return otherProcess.users().register(user).orElseThrow().id();
  }

  /** Adds a product with one option that costs 100, and returns the option. */
  public ProductOption option(long stock) {
    return option(NewProductOption.of("red", Money.of(100), stock));
  }

  public ProductOption option(NewProductOption option) {
    NewProduct product = NewProduct.of("Acme", "Mug").option(option);
    return otherProcess.catalog().add(product).orElseThrow().options().get(0);
  }

  /** Creates a coupon with a discount of 10. */
  public CouponId coupon(long quantity) {
    return otherProcess.coupons().create(NewCoupon.of(Money.of(10), quantity)).orElseThrow().id();
  }

  public <R extends Row> List<R> rows(Table<R> table) {
    try (var store = tables.open()) {
      return store.queries().chunk(table, 0, 10_000);
    }
  }

  /** Asserts that the audit is clean, and closes the shop. */
  @Override
  public void close() {
    try (tables;
        engine;
        otherProcess) {
      assertThat(otherProcess.audit().drifts()).isEmpty();
    }
  }
}
