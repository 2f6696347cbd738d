package io.orderingengine.spring;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.spi.OrderingStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Logs a warning at startup if the store does not join the application's transactions. The check
 * runs an empty transaction instead of inspecting beans, because an application can wire its store
 * and data sources in any way.
 */
record TransactionJoinCheck(ObjectProvider<OrderingStore> stores, ListableBeanFactory beans)
    implements SmartInitializingSingleton {
  private static final Logger LOG = System.getLogger("io.orderingengine.spring");

  private static final String WARNING =
      "the ordering engine does not join the transactions of %s, so an order survives the rollback"
          + " of a @Transactional method. If both use the same database, build the store with the"
          + " JdbiStoreBuilder bean; behind an AbstractRoutingDataSource, also set"
          + " ordering-engine.primary-data-source. See docs/integrations/spring-boot-in-depth.md#transactions";

  @Override
  public void afterSingletonsInstantiated() {
    PlatformTransactionManager manager = manager();
    if (manager != null
        && stores.getIfUnique() instanceof JdbiStore store
        && doesNotJoin(store, manager)) {
      LOG.log(Level.WARNING, WARNING.formatted(manager.getClass().getSimpleName()));
    }
  }

  /** Returns the manager of the marked data source if there is one, or else the primary manager. */
  private @Nullable PlatformTransactionManager manager() {
    String marked = EngineDatabase.markedName(beans);
    if (marked == null) {
      return beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
    }
    return beans.getBeansOfType(PlatformTransactionManager.class).values().stream()
        .filter(
            manager -> DataSources.isManagedBy(beans.getBean(marked, DataSource.class), manager))
        .findFirst()
        .orElse(null);
  }

  private static boolean doesNotJoin(JdbiStore store, PlatformTransactionManager manager) {
    try {
      return Boolean.TRUE.equals(
          new TransactionTemplate(manager)
              .execute(
                  transaction -> {
                    transaction.setRollbackOnly();
                    return store.joined() == null;
                  }));
    } catch (RuntimeException e) {
      // The check is not always possible. For example, a multi-tenant data source cannot begin a
      // transaction outside a request.
      LOG.log(Level.DEBUG, "cannot check whether the ordering engine joins transactions", e);
      return false;
    }
  }
}
