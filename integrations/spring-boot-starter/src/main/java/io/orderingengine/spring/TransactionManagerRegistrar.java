package io.orderingengine.spring;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;

/** Adds a {@link SpringTransactionTracker} to every transaction manager bean. */
record TransactionManagerRegistrar(
    ObjectProvider<ConfigurableTransactionManager> managers, SpringTransactionTracker tracker)
    implements BeanPostProcessor, SmartInitializingSingleton {
  /**
   * Adds the tracker to each transaction manager as it is created, because other beans may run
   * transactions during their initialization.
   */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager manager) {
      tracker.listenTo(manager);
    }
    return bean;
  }

  /**
   * Adds the tracker to the transaction managers that were not post-processed, such as the managers
   * of a parent context.
   */
  @Override
  public void afterSingletonsInstantiated() {
    managers.forEach(tracker::listenTo);
  }
}
