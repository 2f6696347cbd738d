package io.orderingengine.jdbi.host;

import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Rejects JTA-managed data sources, because the engine joins JTA transactions only if configured
 * to.
 */
public final class JtaDataSourceCheck {
  private static final String AGROAL = "io.agroal.api.AgroalDataSource";

  /** The package of Agroal's no-op transaction integration. */
  private static final String AGROAL_API_PACKAGE = "io.agroal.api.";

  /**
   * The managed data source classes of WildFly, Open Liberty, GlassFish (also used by Payara) and
   * TomEE.
   */
  private static final List<String> MANAGED_DATA_SOURCES =
      List.of(
          "org.jboss.as.connector.subsystems.datasources.WildFlyDataSource",
          "com.ibm.ws.rsadapter.jdbc.WSJdbcDataSource",
          "com.sun.gjc.spi.base.AbstractDataSource",
          "org.apache.openejb.resource.jdbc.managed.local.ManagedDataSource");

  private JtaDataSourceCheck() {}

  /**
   * Throws if the data source is JTA-managed. Called only if the store neither joins transactions
   * nor allows separate commits.
   */
  public static void rejectManaged(DataSource dataSource) {
    if (isManagedAgroal(dataSource)
        || MANAGED_DATA_SOURCES.stream()
            .anyMatch(name -> OptionalDependencies.unwrap(dataSource, name).isPresent())) {
      throw new IllegalStateException(
          "the ordering engine does not join your JTA transactions, so an order would survive their"
              + " rollback: add .joiningJta(registry::getTransactionStatus,"
              + " registry::setRollbackOnly) to JdbiStore.of(dataSource), or"
              + " .allowSeparateCommits(true) if you never call the engine in a transaction; see"
              + " docs/integrations/quarkus-micronaut-jakarta.md");
    }
  }

  /**
   * Returns whether the data source is an Agroal pool with JTA integration. Agroal, which Quarkus
   * uses, can also run without JTA.
   */
  private static boolean isManagedAgroal(DataSource dataSource) {
    return OptionalDependencies.unwrap(dataSource, AGROAL)
        .map(JtaDataSourceCheck::integration)
        .filter(integration -> !integration.getClass().getName().startsWith(AGROAL_API_PACKAGE))
        .isPresent();
  }

  private static @Nullable Object integration(Object agroal) {
    return OptionalDependencies.get(
        agroal, "getConfiguration", "connectionPoolConfiguration", "transactionIntegration");
  }
}
