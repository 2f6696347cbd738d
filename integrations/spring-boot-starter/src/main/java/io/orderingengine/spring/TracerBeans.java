package io.orderingengine.spring;

import io.micrometer.tracing.Tracer;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Finds the application's tracers without forming a cycle of beans. A tracer may depend on the
 * engine, or on a bean that runs a command while it is initialized. So neither the engine nor a
 * command creates a tracer; this bean does so at the end of the startup. Thread-safe.
 */
final class TracerBeans implements SmartInitializingSingleton {
  static final boolean HAS_MICROMETER = isPresent("io.micrometer.tracing.Tracer");
  static final boolean HAS_OPEN_TELEMETRY = isPresent("io.opentelemetry.api.OpenTelemetry");

  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, String[]> names = new ConcurrentHashMap<>();
  private final Map<Class<?>, Optional<?>> found = new ConcurrentHashMap<>();

  TracerBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  private static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, TracerBeans.class.getClassLoader());
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (HAS_MICROMETER) {
      resolve(Tracer.class);
    }
    if (HAS_OPEN_TELEMETRY) {
      resolve(OpenTelemetry.class);
    }
  }

  /** Returns whether a bean of the type has yet to be created. */
  boolean isPending(Class<?> type) {
    return !found.containsKey(type)
        && !Arrays.stream(names.computeIfAbsent(type, this::namesOf))
            .allMatch(beans::containsSingleton);
  }

  /** Returns the unique bean of the type, unless it is pending. */
  <T> Optional<T> find(Class<T> type) {
    if (!found.containsKey(type) && !isPending(type)) {
      resolve(type);
    }
    return found.getOrDefault(type, Optional.empty()).map(type::cast);
  }

  private String[] namesOf(Class<?> type) {
    return beans.getBeanNamesForType(type, true, false);
  }

  private void resolve(Class<?> type) {
    found.put(type, Optional.ofNullable(beans.getBeanProvider(type).getIfUnique()));
  }
}
