package io.orderingengine.spring;

import io.orderingengine.event.OrderingEventHandler;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The beans of one handler type. Chooses the single handler that the engine calls, and reports the
 * beans that this handler cannot call.
 *
 * @param work what such a handler receives, such as "events"
 */
record HandlerBeans<T>(Class<T> type, String work, ConfigurableListableBeanFactory beans) {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.spring");

  /**
   * Returns the handler that the application has set, or else {@code primary}. A bean that was set
   * after the engine was built may have registered itself, so it does not replace the primary bean.
   *
   * @param primary the single or primary bean
   * @param fromBuilder the handler that was set on the engine's builder, or null
   * @param current the handler that is set now, or null
   */
  T choose(T primary, @Nullable T fromBuilder, @Nullable T current) {
    if (current == null
        || current == primary
        || (!current.equals(fromBuilder) && isBean(current))) {
      return usePrimary(primary);
    }
    List<String> names = namesOf(current);
    if (names.isEmpty()) {
      refuseBesideOwnHandler();
    }
    refuse(uncalled(names));
    return current;
  }

  /**
   * Returns {@code primary}, and reports the other beans that are not injected into it. A delivered
   * event is deleted, so a bean that misses it can never catch up. Refunds and open payments remain
   * as open work, and a test may replace their handlers with a primary bean.
   */
  T usePrimary(T primary) {
    List<String> names = namesOf(primary);
    List<String> problems =
        uncalled(names.isEmpty() ? names().stream().filter(this::isPrimary).toList() : names);
    if (type == OrderingEventHandler.class) {
      refuse(problems);
    }
    problems.forEach(problem -> LOGGER.log(Level.WARNING, problem));
    return primary;
  }

  /** Warns that a handler which is not a bean is about to be replaced. */
  void warnIfNotBean(T replaced) {
    if (!isBean(replaced)) {
      LOGGER.log(
          Level.WARNING,
          ("the %s that was set with MaintenanceSettings gets no %s, unless the %s bean or the"
                  + " builder's handler calls it")
              .formatted(replaced.getClass().getName(), work, type.getSimpleName()));
    }
  }

  /** Nothing shows whether a handler that is not a bean calls the beans. */
  private void refuseBesideOwnHandler() {
    throw new IllegalStateException(
        ("the %1$s bean '%2$s' gets no %3$s, because the application has set another handler on the"
                + " engine: remove one of them, or declare that handler as the @Primary %1$s bean,"
                + " and let it call the other beans")
            .formatted(type.getSimpleName(), String.join("', '", names()), work));
  }

  private static void refuse(List<String> problems) {
    if (!problems.isEmpty()) {
      throw new IllegalStateException(String.join("; ", problems));
    }
  }

  private List<String> uncalled(List<String> called) {
    if (called.isEmpty()) {
      return List.of();
    }
    List<String> others = names().stream().filter(name -> !called.contains(name)).toList();
    Set<String> injected = others.isEmpty() ? Set.of() : InjectedBeans.into(called, beans);
    return others.stream()
        .filter(name -> !injected.contains(name))
        .map(
            name ->
                "the %1$s bean '%2$s' gets no %3$s, because the engine calls only '%4$s': inject '%2$s' there and call it, or remove the bean"
                    .formatted(type.getSimpleName(), name, work, called.get(0)))
        .toList();
  }

  private List<String> names() {
    return InjectedBeans.namesOf(type, beans);
  }

  private boolean isPrimary(String name) {
    return beans.containsBeanDefinition(name) && beans.getMergedBeanDefinition(name).isPrimary();
  }

  private boolean isBean(T handler) {
    return !namesOf(handler).isEmpty();
  }

  /** Returns the names of the existing singletons that are {@code handler}, or its proxy. */
  private List<String> namesOf(T handler) {
    return names().stream()
        .filter(beans::containsSingleton)
        .filter(name -> isOrProxies(beans.getBean(name), handler))
        .toList();
  }

  private static boolean isOrProxies(Object bean, Object handler) {
    return bean == handler || AopProxyUtils.getSingletonTarget(bean) == handler;
  }
}
