package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import io.orderingengine.support.StoreStatus;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Stops the startup if an engine's store does not join the application's transactions. The check
 * runs an empty transaction instead of inspecting beans, because an application can wire its store
 * and data sources in any way.
 */
record TransactionJoinCheck(ListableBeanFactory beans, boolean allowsSeparateCommits)
    implements SmartInitializingSingleton {
  private static final Logger LOG = System.getLogger("io.orderingengine.spring");

  private static final String REFUSAL =
      "the ordering engine '%s' does not join the transactions of %s, so an order would survive the"
          + " rollback of a @Transactional method. If both use the same database, build the store"
          + " with the JdbiStoreBuilder bean; behind an AbstractRoutingDataSource, also set"
          + " ordering-engine.primary-data-source, and with JTA, let the DataSource enlist. If the"
          + " engine's commands should commit separately, set"
          + " ordering-engine.allow-separate-commits=true. See"
          + " docs/integrations/spring-boot-in-depth.md#transactions";

  @Override
  public void afterSingletonsInstantiated() {
    if (allowsSeparateCommits) {
      return;
    }
    OrderingEngine main = beans.getBeanProvider(OrderingEngine.class).getIfUnique();
    beans
        .getBeansOfType(OrderingEngine.class, false, true)
        .forEach(
            (name, engine) -> {
              if (engine.maintenance() instanceof StoreStatus store) { // not a mock
                requireJoining(name, store, engine.equals(main) ? mainManagers() : allManagers());
              }
            });
  }

  private static void requireJoining(
      String engine, StoreStatus store, Collection<PlatformTransactionManager> managers) {
    if (!managers.isEmpty() && managers.stream().allMatch(each -> failsToJoin(store, each))) {
      throw new IllegalStateException(
          REFUSAL.formatted(
              engine, managers.stream().map(each -> each.getClass().getSimpleName()).toList()));
    }
  }

  /** Returns the managers of the marked data source, or else the primary manager, or else all. */
  private Collection<PlatformTransactionManager> mainManagers() {
    String marked = EngineDatabase.markedName(beans);
    if (marked == null) {
      var primary = beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
      return primary == null ? allManagers() : List.of(primary);
    }
    DataSource database = beans.getBean(marked, DataSource.class);
    return allManagers().stream().filter(each -> DataSources.isManagedBy(database, each)).toList();
  }

  private Collection<PlatformTransactionManager> allManagers() {
    return beans.getBeansOfType(PlatformTransactionManager.class).values();
  }

  private static boolean failsToJoin(StoreStatus store, PlatformTransactionManager manager) {
    try {
      // Outside a transaction, only a store that must join fails to. The others need no trial.
      return store.failsToJoin()
          && Boolean.TRUE.equals(
              new TransactionTemplate(manager)
                  .execute(
                      transaction -> {
                        transaction.setRollbackOnly();
                        return store.failsToJoin();
                      }));
    } catch (RuntimeException e) {
      // The check is not always possible. For example, a multi-tenant data source cannot begin a
      // transaction outside a request.
      LOG.log(Level.DEBUG, "cannot check whether the ordering engine joins transactions", e);
      return false;
    }
  }
}
