package io.orderingengine.jdbi.pool;

import javax.sql.DataSource;

/**
 * Rejects data sources of Spring that choose a connection by the calling thread, even behind other
 * proxies.
 */
public final class SpringDataSources {
  private static final String PACKAGE = "org.springframework.jdbc.datasource.";

  private SpringDataSources() {}

  /** Rejects one that would mix the engine's commits with the host's. */
  public static void refuseTransactions(DataSource dataSource) {
    if (isWrapperFor(dataSource, "TransactionAwareDataSourceProxy")) {
      throw new IllegalStateException(
          "the data source is Spring's TransactionAwareDataSourceProxy, whose connections belong to"
              + " your transactions: pass its target data source to the store, and join transactions"
              + " with JdbiStore.of(target).joining(...)");
    }
  }

  /** Rejects one that picks the tenant by the calling thread: groups run on other threads. */
  public static void refuseTenants(DataSource dataSource) {
    if (isWrapperFor(dataSource, "lookup.AbstractRoutingDataSource")) {
      throw new IllegalStateException(
          "the DataSource selects a database based on the calling thread, but the engine runs commands"
              + " on its own threads. If it routes between a primary and replicas, give the store the"
              + " primary and join your transactions; with the Spring Boot starter, set"
              + " ordering-engine.primary-data-source to the primary's lookup key. If it routes"
              + " between tenants, build one engine for the DataSource of each tenant");
    }
  }

  private static boolean isWrapperFor(DataSource dataSource, String name) {
    return OptionalTypes.unwrap(dataSource, PACKAGE + name).isPresent();
  }
}
