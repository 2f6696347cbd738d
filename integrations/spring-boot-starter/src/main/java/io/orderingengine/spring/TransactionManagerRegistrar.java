package io.orderingengine.spring;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;

/**
 * Adds a {@link SpringTransactionTracker}, and {@link SeparateCommits} if they are allowed, to
 * every transaction manager bean.
 */
record TransactionManagerRegistrar(
    ObjectProvider<ConfigurableTransactionManager> managers,
    SpringTransactionTracker tracker,
    boolean allowsSeparateCommits)
    implements BeanPostProcessor, SmartInitializingSingleton {
  /**
   * Adds the tracker to each transaction manager as it is created, because other beans may run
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
   * Adds the tracker to the transaction managers that were not post-processed, such as the managers
   * of a parent context.
   */
  @Override
  public void afterSingletonsInstantiated() {
    managers.forEach(this::listenTo);
  }

  private void listenTo(ConfigurableTransactionManager manager) {
    tracker.listenTo(manager);
    if (allowsSeparateCommits) {
      SeparateCommits.ALLOWED.listenTo(manager);
    }
  }
}
