package io.orderingengine.jdbi.host;

import static io.orderingengine.jdbi.host.OptionalDependencies.get;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Looks inside the wrappers that depend on the calling thread only if their parts do. JDBC's {@code
 * unwrap} cannot do that, because it skips the wrappers in between.
 */
final class DataSourceWrappers {
  /** The wrappers that keep their data sources in fields. Not all of them have a getter. */
  private static final Set<String> WITH_FIELDS =
      Set.of(
          "org.springframework.jdbc.datasource.DelegatingDataSource",
          "org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy",
          "org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseFactory$EmbeddedDataSourceProxy",
          "net.ttddyy.dsproxy.support.ProxyDataSource",
          "com.p6spy.engine.spy.P6DataSource",
          "io.opentelemetry.instrumentation.jdbc.datasource.OpenTelemetryDataSource",
          "io.quarkus.agroal.runtime.OpenTelemetryAgroalDataSource",
          "com.github.gavlyukovskiy.boot.jdbc.decorator.DecoratedDataSource",
          "com.github.gavlyukovskiy.boot.jdbc.decorator.DataSourceDecoratorInterceptor");

  private static final String DATASOURCE_PROXY =
      "net.ttddyy.dsproxy.proxy.jdk.DataSourceInvocationHandler";
  private static final String APPLICATION_SCOPE = "jakarta.enterprise.context.ApplicationScoped";

  private DataSourceWrappers() {}

  /** Returns what a known wrapper calls for a connection, or nothing for any other object. */
  static List<Object> partsOf(Object wrapper) {
    if (WITH_FIELDS.contains(wrapper.getClass().getName())) {
      return dataSourceFields(wrapper);
    }
    if (isDataSourceProxy(wrapper)) {
      return listOf(get(wrapper, "getTarget"));
    }
    if (get(wrapper, "arc_bean", "getScope") instanceof Class<?> quarkusScope
        && quarkusScope.getName().equals(APPLICATION_SCOPE)) {
      return listOf(get(wrapper, "arc_contextualInstance"));
    }
    return springProxyParts(wrapper);
  }

  private static boolean isDataSourceProxy(Object wrapper) {
    return Proxy.isProxyClass(wrapper.getClass())
        && Proxy.getInvocationHandler(wrapper).getClass().getName().equals(DATASOURCE_PROXY);
  }

  /** Includes the advice, because an aspect can prepare each connection for a tenant. */
  private static List<Object> springProxyParts(Object proxy) {
    List<Object> parts = new ArrayList<>();
    if (Objects.equals(get(proxy, "getTargetSource", "isStatic"), true)
        && get(proxy, "getAdvisors") instanceof Object[] advisors) {
      parts.addAll(listOf(get(proxy, "getTargetSource", "getTarget")));
      for (Object advisor : advisors) {
        parts.add(Objects.requireNonNullElse(get(advisor, "getAdvice"), advisor));
      }
    }
    return parts;
  }

  private static List<Object> dataSourceFields(Object wrapper) {
    List<Object> parts = new ArrayList<>();
    for (Class<?> type = wrapper.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (valueOf(field, wrapper) instanceof DataSource part) {
          parts.add(part);
        }
      }
    }
    return parts;
  }

  private static @Nullable Object valueOf(Field field, Object wrapper) {
    try {
      return field.trySetAccessible() ? field.get(wrapper) : null;
    } catch (IllegalAccessException closedModule) {
      return null;
    }
  }

  private static List<Object> listOf(@Nullable Object part) {
    return part == null ? List.of() : List.of(part);
  }
}
