package io.orderingengine.spring;

import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Joins Spring's transactions in a store that you build yourself. Needs Spring JDBC 6.1 or newer,
 * but not Spring Boot.
 *
 * <pre>{@code
 * JdbiStore.of(pool).joining(SpringTransactions.of(transactionManager)).build();
 * }</pre>
 */
public final class SpringTransactions {
  private static final String LISTENER =
      "org.springframework.transaction.TransactionExecutionListener";

  private SpringTransactions() {}

  /**
   * Returns a thread-safe source of the connection of the managers' open transaction. The engine
   * commits a command itself outside these transactions, and in the callbacks after their commit or
   * rollback.
   *
   * <p>Call this method once, at startup: it adds a listener to each manager. In a transaction that
   * does not share its connection, as with JPA without a {@code JpaVendorAdapter}, the engine's
   * calls throw an {@link IllegalStateException}.
   *
   * @param manager the JDBC, JPA or Hibernate transaction manager of the store's database
   * @param others any other transaction managers of the same {@code DataSource}
   * @throws IllegalArgumentException if a manager has no {@code DataSource}, or another one than
   *     the first. With a {@code JtaTransactionManager}, call {@link
   *     JdbiStoreBuilder#joiningJta(java.util.function.IntSupplier, Runnable)} instead
   */
  public static HostConnection of(
      PlatformTransactionManager manager, PlatformTransactionManager... others) {
    if (!ClassUtils.isPresent(LISTENER, PlatformTransactionManager.class.getClassLoader())) {
      throw new IllegalStateException(
          "SpringTransactions needs Spring 6.1 or newer, whose transaction managers take listeners");
    }
    DataSource database = dataSourceOf(manager);
    for (PlatformTransactionManager other : others) {
      if (!DataSources.isSameDatabase(database, dataSourceOf(other))) {
        throw new IllegalArgumentException(
            "the transaction managers have different data sources: pass only those of the store's database");
      }
    }
    var tracker = new SpringTransactionTracker();
    Stream.concat(Stream.of(manager), Stream.of(others))
        .map(ConfigurableTransactionManager.class::cast)
        .forEach(tracker::listenTo);
    return tracker.connectionSupplier(database);
  }

  private static DataSource dataSourceOf(PlatformTransactionManager manager) {
    if (Objects.requireNonNull(manager, "manager") instanceof JtaTransactionManager) {
      throw new IllegalArgumentException(
          "a JtaTransactionManager has no connection: instead of joining, call"
              + " joiningJta(registry::getTransactionStatus, registry::setRollbackOnly) with the"
              + " manager's TransactionSynchronizationRegistry");
    }
    DataSource database = DataSources.of(manager);
    if (database == null || !(manager instanceof ConfigurableTransactionManager)) {
      throw new IllegalArgumentException(
          manager.getClass().getName()
              + " has no DataSource or takes no listeners: pass the JDBC, JPA or Hibernate"
              + " transaction manager of the store's database, with its dataSource set");
    }
    return database;
  }
}
