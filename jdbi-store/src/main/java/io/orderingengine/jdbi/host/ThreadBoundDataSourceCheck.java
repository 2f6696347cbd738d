package io.orderingengine.jdbi.host;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Rejects a data source that may depend on the calling thread. A trial cannot detect that, because
 * no tenant is selected at startup, so the check accepts only classes that it knows.
 */
public final class ThreadBoundDataSourceCheck {
  /**
   * The pools, drivers and application servers. A generated subclass is in the same package, but
   * has {@code $} or {@code _} in its name.
   */
  private static final Pattern SOURCES =
      Pattern.compile(
          Stream.of(
                  "com.zaxxer.hikari.",
                  "io.agroal.",
                  "org.apache.commons.dbcp2.",
                  "org.apache.tomcat.dbcp.",
                  "org.apache.tomcat.jdbc.",
                  "com.alibaba.druid.pool.Druid",
                  "com.alibaba.druid.pool.xa.",
                  "com.alibaba.druid.spring.",
                  "com.mchange.v2.c3p0.",
                  "oracle.ucp.",
                  "com.atomikos.jdbc.",
                  "org.h2.jdbcx.",
                  "org.postgresql.",
                  "org.mariadb.jdbc.",
                  "com.mysql.cj.jdbc.",
                  "org.springframework.jdbc.datasource.DriverManager",
                  "org.springframework.jdbc.datasource.SimpleDriver",
                  "io.micronaut.configuration.jdbc.",
                  "org.jboss.as.connector.",
                  "org.jboss.jca.",
                  "com.ibm.ws.rsadapter.",
                  "com.sun.gjc.",
                  "org.apache.openejb.resource.jdbc.dbcp.",
                  "org.apache.openejb.resource.jdbc.managed.",
                  "org.apache.tomee.jdbc.")
              .map(Pattern::quote)
              .collect(joining("|", "(", ")[A-Za-z0-9.]*")));

  private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

  private static final String REFUSAL =
      "the DataSource uses %s, which may select a database, a schema or a tenant by the calling"
          + " thread, but the engine runs commands on its own threads. If it gives every thread the"
          + " same data, add .sameForAllThreads(true) to JdbiStore.of(dataSource); with the Spring"
          + " Boot starter, set ordering-engine.same-for-all-threads=true. Otherwise, build one"
          + " engine for the DataSource of each tenant; see"
          + " docs/operations/connection-pools.md#several-tenants";

  private ThreadBoundDataSourceCheck() {}

  /** Throws unless the data source is a known one, behind any number of known wrappers. */
  public static void requireKnown(DataSource dataSource) {
    check(dataSource);
  }

  private static void check(Object part) {
    List<Object> wrapped = DataSourceWrappers.partsOf(part);
    if (!wrapped.isEmpty()) {
      wrapped.forEach(ThreadBoundDataSourceCheck::check);
    } else if (isKnownSource(part.getClass())) {
      PoolHooks.firstUnknown(part).ifPresent(ThreadBoundDataSourceCheck::refuse);
    } else {
      refuse(part.getClass().getName());
    }
  }

  private static boolean isKnownSource(Class<?> type) {
    return SOURCES.matcher(type.getName()).matches() || lendsLikeHikari(type);
  }

  /** Accepts a subclass that only configures HikariCP, for example with a rotating password. */
  private static boolean lendsLikeHikari(Class<?> type) {
    try {
      return type.getMethod("getConnection").getDeclaringClass().getName().equals(HIKARI);
    } catch (NoSuchMethodException noDataSource) {
      return false;
    }
  }

  private static void refuse(String className) {
    throw new IllegalStateException(REFUSAL.formatted(className));
  }
}
