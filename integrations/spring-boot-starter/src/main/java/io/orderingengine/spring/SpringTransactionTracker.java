package io.orderingengine.spring;

import io.orderingengine.jdbi.HostConnection;
import java.sql.Connection;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tracks the application's open {@code @Transactional} transactions, so that the engine can join
 * them. Thread-safe.
 *
 * <p>A connection can be bound to the thread even though Spring will never commit it. The engine
 * must not use such a connection. There are two cases:
 *
 * <ul>
 *   <li>A transaction's connection stays bound during the callbacks after its commit or rollback. A
 *       {@code @Transactional} method called from such a callback even appears to join the finished
 *       transaction.
 *   <li>A connection is used inside a transaction of another transaction manager, such as a message
 *       broker's. The connection stays bound until that transaction ends.
 * </ul>
 */
final class SpringTransactionTracker implements TransactionExecutionListener {

  /** Maps each tracked connection to whether its transaction is still open. */
  private final Map<ConnectionHolder, Boolean> open =
      Collections.synchronizedMap(new WeakHashMap<>());

  void listenTo(ConfigurableTransactionManager manager) {
    if (!manager.getTransactionExecutionListeners().contains(this)) {
      manager.addListener(this);
    }
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null
        && transaction.isNewTransaction()
        && transaction instanceof DefaultTransactionStatus status
        && status.getTransaction() instanceof JdbcTransactionObjectSupport database
        && database.hasConnectionHolder()) {
      track(database.getConnectionHolder());
    }
  }

  private void track(ConnectionHolder holder) {
    open.put(holder, true);
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(
          new CompletionCallback(holder, open));
    }
  }

  /**
   * Marks a transaction as ended before any other after-commit or after-completion callback runs.
   * The transaction still counts as open during the commit itself, when JPA calls its entity
   * listeners.
   */
  private record CompletionCallback(ConnectionHolder holder, Map<ConnectionHolder, Boolean> open)
      implements TransactionSynchronization {
    @Override
    public int getOrder() {
      return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      open.put(holder, false);
    }

    @Override
    public void afterCompletion(int status) {
      open.put(holder, false);
    }
  }

  /**
   * Returns a supplier of the current transaction's connection. The supplier returns null unless a
   * transaction on {@code dataSource} is open and can still be committed.
   */
  HostConnection connectionSupplier(DataSource dataSource) {
    return new HostConnection() {
      @Override
      public @Nullable Connection current() {
        return connection(dataSource);
      }

      @Override
      public boolean tracksTransactions() {
        return true;
      }
    };
  }

  private @Nullable Connection connection(DataSource dataSource) {
    if (TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
        && isOpen(dataSource, holder)) {
      return holder.getConnection();
    }
    for (var bound : TransactionSynchronizationManager.getResourceMap().entrySet()) {
      if (bound.getKey() instanceof DataSource key
          && bound.getValue() instanceof ConnectionHolder holder
          && DataSources.isSameDatabase(key, dataSource)
          && isOpen(key, holder)) {
        return holder.getConnection();
      }
    }
    return null;
  }

  private boolean isOpen(DataSource key, ConnectionHolder holder) {
    // A transaction is untracked if this listener was not added to its transaction manager.
    if (!open.containsKey(holder)
        && TransactionSynchronizationManager.isActualTransactionActive()
        && TransactionSynchronizationManager.isSynchronizationActive()
        && (!holder.isSynchronizedWithTransaction()
            || new JdbcTransactionProbe(key).hasTransaction())) {
      track(holder);
    }
    return Boolean.TRUE.equals(open.get(holder));
  }

  /** Tells a JDBC transaction from a connection that Spring has bound only for reuse. */
  private static final class JdbcTransactionProbe extends DataSourceTransactionManager {
    private static final long serialVersionUID = 1;

    JdbcTransactionProbe(DataSource dataSource) {
      super(dataSource);
    }

    boolean hasTransaction() {
      return isExistingTransaction(doGetTransaction());
    }
  }
}
