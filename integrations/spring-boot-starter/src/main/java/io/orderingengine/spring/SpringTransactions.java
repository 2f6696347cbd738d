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
 * The application's open {@code @Transactional} transactions. Thread-safe.
 *
 * <p>Spring binds two kinds of connection that nobody will commit, and neither is joined. The
 * connection of a transaction stays bound for the callbacks after its commit or rollback, where a
 * {@code @Transactional} method even seems to take part in it. And a connection is bound for the
 * duration of another manager's transaction, such as a message broker's.
 */
final class SpringTransactions
    implements TransactionExecutionListener, BeanPostProcessor, SmartInitializingSingleton {
  private final ObjectProvider<ConfigurableTransactionManager> managers;

  /** Whether the transaction of each known connection is still open. */
  private final Map<ConnectionHolder, Boolean> open =
      Collections.synchronizedMap(new WeakHashMap<>());

  SpringTransactions(ObjectProvider<ConfigurableTransactionManager> managers) {
    this.managers = managers;
  }

  /** Listens from the start, because beans may run transactions while they are initialized. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager manager) {
      listenTo(manager);
    }
    return bean;
  }

  /** Adds the managers that are not post-processed, such as those of a parent context. */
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
      watch(database.getConnectionHolder());
    }
  }

  private void watch(ConnectionHolder holder) {
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      open.put(holder, true);
      TransactionSynchronizationManager.registerSynchronization(new End(holder, open));
    }
  }

  /**
   * Records the end of a transaction before any other callback runs. Until then the transaction is
   * open, also for the entity listeners that JPA calls while it commits.
   */
  private record End(ConnectionHolder holder, Map<ConnectionHolder, Boolean> open)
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

  /** Returns the connection of the current transaction, if a commit of it is still to come. */
  HostConnection on(DataSource dataSource) {
    return () -> {
      var holder = (ConnectionHolder) TransactionSynchronizationManager.getResource(dataSource);
      return holder != null && isOpen(holder) ? holder.getConnection() : null;
    };
  }

  private boolean isOpen(ConnectionHolder holder) {
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()
        || BorrowedConnection.is(holder)) {
      return false;
    }
    if (!open.containsKey(holder)) {
      watch(holder); // begun by a manager that is no bean
    }
    return Boolean.TRUE.equals(open.get(holder));
  }

  /** A connection that was bound for the time of another manager's transaction. */
  private static final class BorrowedConnection {
    private static final @Nullable Method IS_ACTIVE = isActive();

    private static @Nullable Method isActive() {
      try {
        Method method = ConnectionHolder.class.getDeclaredMethod("isTransactionActive");
        method.setAccessible(true);
        return method;
      } catch (ReflectiveOperationException | RuntimeException notKnown) {
        return null;
      }
    }

    static boolean is(ConnectionHolder holder) {
      try {
        return holder.isSynchronizedWithTransaction()
            && IS_ACTIVE != null
            && !(boolean) IS_ACTIVE.invoke(holder);
      } catch (ReflectiveOperationException notKnown) {
        return false;
      }
    }
  }
}
