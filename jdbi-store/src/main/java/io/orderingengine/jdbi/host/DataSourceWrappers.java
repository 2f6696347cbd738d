package io.orderingengine.jdbi.host;

import static io.orderingengine.jdbi.host.OptionalDependencies.get;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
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
    return parts(wrapper).filter(Objects::nonNull).map(Objects::requireNonNull).toList();
  }

  private static Stream<@Nullable Object> parts(Object wrapper) {
    if (WITH_FIELDS.contains(wrapper.getClass().getName())) {
      return dataSourceFields(wrapper);
    }
    if (isDataSourceProxy(wrapper)) {
      return Stream.of(get(wrapper, "getTarget"));
    }
    if (get(wrapper, "arc_bean", "getScope") instanceof Class<?> quarkusScope
        && quarkusScope.getName().equals(APPLICATION_SCOPE)) {
      return Stream.of(get(wrapper, "arc_contextualInstance"));
    }
    return springProxyParts(wrapper);
  }

  private static boolean isDataSourceProxy(Object wrapper) {
    return Proxy.isProxyClass(wrapper.getClass())
        && Proxy.getInvocationHandler(wrapper).getClass().getName().equals(DATASOURCE_PROXY);
  }

  /** Includes the advice, because an aspect can prepare each connection for a tenant. */
  private static Stream<@Nullable Object> springProxyParts(Object proxy) {
    if (Objects.equals(get(proxy, "getTargetSource", "isStatic"), true)
        && get(proxy, "getAdvisors") instanceof Object[] advisors) {
      return Stream.concat(
          Stream.of(get(proxy, "getTargetSource", "getTarget")),
          Stream.of(advisors)
              .map(each -> Objects.requireNonNullElse(get(each, "getAdvice"), each)));
    }
    return Stream.empty();
  }

  private static Stream<@Nullable Object> dataSourceFields(Object wrapper) {
    return Stream.<Class<?>>iterate(
            wrapper.getClass(), type -> type != Object.class, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .map(field -> valueOf(field, wrapper))
        .filter(DataSource.class::isInstance);
  }

  private static @Nullable Object valueOf(Field field, Object wrapper) {
    try {
      return field.trySetAccessible() ? field.get(wrapper) : null;
    } catch (IllegalAccessException closedModule) {
      return null;
    }
  }
}
