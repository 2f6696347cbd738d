package io.orderingengine.spring;

import io.orderingengine.jdbi.HostConnection;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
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
final class SpringTransactionTracker
    implements TransactionExecutionListener, BeanPostProcessor, SmartInitializingSingleton {
  private final ObjectProvider<ConfigurableTransactionManager> managers;

  /** Maps each tracked connection to whether its transaction is still open. */
  private final Map<ConnectionHolder, Boolean> open =
      Collections.synchronizedMap(new WeakHashMap<>());

  SpringTransactionTracker(ObjectProvider<ConfigurableTransactionManager> managers) {
    this.managers = managers;
  }

  /**
   * Adds this listener to each transaction manager as it is created, because other beans may run
   * transactions during their initialization.
   */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager manager) {
      listenTo(manager);
    }
    return bean;
  }

  /**
   * Adds this listener to the transaction managers that were not post-processed, such as the
   * managers of a parent context.
   */
  @Override
  public void afterSingletonsInstantiated() {
    managers.forEach(this::listenTo);
  }

  private void listenTo(ConfigurableTransactionManager manager) {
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
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      open.put(holder, true);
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
    return () -> {
      var holder = (ConnectionHolder) TransactionSynchronizationManager.getResource(dataSource);
      return holder != null && isOpen(holder) ? holder.getConnection() : null;
    };
  }

  private boolean isOpen(ConnectionHolder holder) {
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()
        || NonTransactionalConnection.is(holder)) {
      return false;
    }
    if (!open.containsKey(holder)) {
      // The transaction is still untracked if its transaction manager is not a bean.
      track(holder);
    }
    return Boolean.TRUE.equals(open.get(holder));
  }

  /**
   * Detects a thread-bound connection that has no database transaction. Spring binds such a
   * connection while a transaction of another transaction manager is active.
   */
  private static final class NonTransactionalConnection {
    private static final @Nullable Method IS_ACTIVE = isActive();

    private static @Nullable Method isActive() {
      try {
        Method method = ConnectionHolder.class.getDeclaredMethod("isTransactionActive");
        method.setAccessible(true);
        return method;
      } catch (ReflectiveOperationException | RuntimeException unsupported) {
        return null;
      }
    }

    static boolean is(ConnectionHolder holder) {
      try {
        return holder.isSynchronizedWithTransaction()
            && IS_ACTIVE != null
            && !(boolean) IS_ACTIVE.invoke(holder);
      } catch (ReflectiveOperationException unsupported) {
        return false;
      }
    }
  }
}
