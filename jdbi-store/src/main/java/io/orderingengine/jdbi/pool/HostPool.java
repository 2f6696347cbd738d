package io.orderingengine.jdbi.pool;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the host's connection pool. There is no common interface for it, only usual
 * names.
 *
 * @param identity the pool itself, behind all wrappers
 * @param size how many connections it can have, or 0 if that is not known
 * @param mayBeEmpty whether it closes all its connections when nobody needs them
 */
public record HostPool(Object identity, int size, boolean mayBeEmpty) {
  /** Of HikariCP, DBCP 2, Tomcat and Druid, C3P0 and Oracle's UCP. */
  private static final List<String> SIZES =
      List.of("getMaximumPoolSize", "getMaxTotal", "getMaxActive", "getMaxPoolSize");

  /** Pools that wrappers may hide: some show only what they are asked for by its type. */
  private static final List<String> HIDDEN =
      List.of(
          "com.zaxxer.hikari.HikariDataSource",
          "org.apache.commons.dbcp2.BasicDataSource",
          "org.apache.tomcat.jdbc.pool.DataSourceProxy",
          "io.agroal.api.AgroalDataSource",
          "com.mchange.v2.c3p0.AbstractComboPooledDataSource",
          "com.alibaba.druid.pool.DruidDataSource",
          "oracle.ucp.jdbc.PoolDataSource");

  private static final int MAX_WRAPPERS = 10;

  /** Looks for the pool behind a data source. */
  public static HostPool of(DataSource dataSource) {
    Object pool = dataSource;
    for (int i = 0; i < MAX_WRAPPERS && pool != null; i++) {
      if (sizeGetter(pool).get() instanceof Integer size && size > 0) {
        boolean mayBeEmpty = Objects.equals(OptionalTypes.get(pool, "getMinimumIdle"), 0);
        return new HostPool(pool, size, mayBeEmpty);
      }
      pool = behind(pool);
    }
    return new HostPool(dataSource, 0, false);
  }

  /** Finds the getter of a pool's maximum size. It returns null if there is none. */
  static Supplier<@Nullable Object> sizeGetter(Object pool) {
    for (String name : SIZES) {
      Supplier<@Nullable Object> getter = OptionalTypes.getter(pool, name);
      if (getter.get() instanceof Integer) {
        return getter;
      }
    }
    Object agroal = OptionalTypes.get(pool, "getConfiguration", "connectionPoolConfiguration");
    return agroal == null ? () -> null : OptionalTypes.getter(agroal, "maxSize");
  }

  /** Returns what a wrapper wraps: Spring's have a getter, others can only be unwrapped. */
  private static @Nullable Object behind(Object wrapper) {
    Object target = OptionalTypes.get(wrapper, "getTargetDataSource");
    if (target != null || !(wrapper instanceof DataSource dataSource)) {
      return target;
    }
    return HIDDEN.stream()
        .flatMap(type -> OptionalTypes.unwrap(dataSource, type).stream())
        .filter(pool -> pool != wrapper)
        .findFirst()
        .orElse(null);
  }
}
