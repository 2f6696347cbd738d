package io.orderingengine.jdbi.host;

import static io.orderingengine.jdbi.host.OptionalDependencies.get;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the application's code that a pool runs on the borrowing thread. Such a hook can prepare
 * each connection for the thread's tenant.
 */
final class PoolHooks {
  private static final List<String> BUILT_IN =
      List.of("com.alibaba.druid.", "io.agroal.", "io.quarkus.", "org.apache.tomcat.");

  private PoolHooks() {}

  /** Returns the class name of a hook that does not come with the pool. */
  static Optional<String> firstUnknown(Object pool) {
    return Stream.of(
            classesOf(pool, "getPoolInterceptors"), // Agroal
            classesOf(pool, "getProxyFilters"), // Druid
            namesIn(pool, "getJdbcInterceptors"), // Tomcat
            namesIn(pool, "getConnectionCustomizerClassName")) // c3p0
        .flatMap(names -> names)
        .filter(name -> BUILT_IN.stream().noneMatch(name::startsWith))
        .findFirst();
  }

  private static Stream<String> classesOf(Object pool, String getter) {
    return get(pool, getter) instanceof Collection<?> hooks
        ? hooks.stream().map(hook -> hook.getClass().getName())
        : Stream.empty();
  }

  /** Parses a list such as {@code ConnectionState;a.B(c=d)}. Only Tomcat's own lack a package. */
  private static Stream<String> namesIn(Object pool, String getter) {
    return get(pool, getter) instanceof String names
        ? Stream.of(names.replaceAll("\\(.*?\\)|\\s", "").split(";"))
            .filter(name -> name.contains("."))
        : Stream.empty();
  }
}
