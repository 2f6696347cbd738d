package io.orderingengine.jdbi.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Warns about JTA-managed data sources, because the engine joins JTA transactions only if
 * configured to.
 */
public final class JtaDataSourceCheck {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");

  private static final String WARNING =
      "the ordering engine does not join your JTA transactions, so an order is kept even if your"
          + " transaction is rolled back: add .joiningJta(registry::getTransactionStatus,"
          + " registry::setRollbackOnly) to JdbiStore.of(dataSource), or"
          + " .joining(HostConnection.tracking(() -> null)) if you never call it in a transaction;"
          + " see docs/integrations/quarkus-micronaut-jakarta.md";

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
   * Logs a warning if the data source is JTA-managed. Called only if the store is not configured to
   * join transactions.
   */
  public static void warnIfManaged(DataSource dataSource) {
    if (isManagedAgroal(dataSource)
        || MANAGED_DATA_SOURCES.stream()
            .anyMatch(name -> OptionalDependencies.unwrap(dataSource, name).isPresent())) {
      LOG.log(Level.WARNING, "{0}", WARNING);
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
