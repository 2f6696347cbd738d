package io.orderingengine.spring;

import io.orderingengine.jdbi.HostConnection;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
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
import org.springframework.transaction.support.ResourceTransactionManager;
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
final class SpringTransactionTracker {

  /** Maps each tracked connection to whether its transaction is still open. */
  private final Map<ConnectionHolder, Boolean> open =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * Maps the resource of each open transaction that binds no connection, such as an entity
   * manager's holder, to the database of its manager.
   */
  private final Map<Object, DataSource> unjoinable =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** Replaces the manager's listeners, because the application's collection may be immutable. */
  void listenTo(ConfigurableTransactionManager manager) {
    var listeners = new LinkedHashSet<>(manager.getTransactionExecutionListeners());
    if (listeners.add(new Listener(this, manager))) {
      manager.setTransactionExecutionListeners(new ArrayList<>(listeners));
    }
  }

  private record Listener(SpringTransactionTracker tracker, ConfigurableTransactionManager manager)
      implements TransactionExecutionListener {
    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null
          && transaction.isNewTransaction()
          && transaction instanceof DefaultTransactionStatus status) {
        if (status.getTransaction() instanceof JdbcTransactionObjectSupport database
            && database.hasConnectionHolder()) {
          tracker.track(database.getConnectionHolder());
        } else if (manager instanceof ResourceTransactionManager resources) {
          tracker.trackUnjoinable(resources);
        }
      }
    }
  }

  private void trackUnjoinable(ResourceTransactionManager manager) {
    DataSource database = DataSources.of(manager);
    Object resource = TransactionSynchronizationManager.getResource(manager.getResourceFactory());
    if (database != null
        && resource != null
        && TransactionSynchronizationManager.isSynchronizationActive()) {
      unjoinable.put(resource, database);
      TransactionSynchronizationManager.registerSynchronization(
          new CompletionCallback(() -> unjoinable.remove(resource)));
    }
  }

  private void track(ConnectionHolder holder) {
    open.put(holder, true);
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(
          new CompletionCallback(() -> open.put(holder, false)));
    }
  }

  /**
   * Marks a transaction as ended before any other after-commit or after-completion callback runs.
   * The transaction still counts as open during the commit itself, when JPA calls its entity
   * listeners.
   */
  private record CompletionCallback(Runnable markEnded) implements TransactionSynchronization {
    @Override
    public int getOrder() {
      return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      markEnded.run();
    }

    @Override
    public void afterCompletion(int status) {
      markEnded.run();
    }
  }

  /**
   * Returns a supplier of the current transaction's connection. The supplier returns null unless a
   * transaction on {@code dataSource} is open and can still be committed.
   */
  HostConnection connectionSupplier(DataSource dataSource) {
    return HostConnection.tracking(() -> connection(dataSource));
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
    requireNoUnjoinable(dataSource);
    return null;
  }

  private void requireNoUnjoinable(DataSource dataSource) {
    for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
      DataSource database = unjoinable.get(resource);
      if (database != null && DataSources.isSameDatabase(database, dataSource)) {
        throw new IllegalStateException(
            "the open transaction does not share its connection, so a rollback would not undo the"
                + " engine's commands: give the entity manager factory a JpaVendorAdapter, such as"
                + " HibernateJpaVendorAdapter, or call the engine outside of the transaction");
      }
    }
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
