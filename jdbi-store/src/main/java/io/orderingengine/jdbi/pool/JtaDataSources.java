package io.orderingengine.jdbi.pool;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Warns of pools that take part in JTA transactions, which the engine does not join by itself. */
public final class JtaDataSources {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");

  private static final String WARNING =
      "the ordering engine does not join your JTA transactions, so an order is kept even if your"
          + " transaction is rolled back: add .joiningJta(registry::getTransactionStatus,"
          + " registry::setRollbackOnly) to JdbiStore.of(dataSource), or"
          + " .joining(() -> null) if you never call it in a transaction; see"
          + " docs/quarkus-micronaut-jakarta.md";

  private static final String AGROAL = "io.agroal.api.AgroalDataSource";

  /** The package of the integration that does nothing. */
  private static final String AGROAL_ITSELF = "io.agroal.api.";

  /** Of WildFly, Open Liberty, GlassFish and Payara, and TomEE. */
  private static final List<String> SERVERS =
      List.of(
          "org.jboss.as.connector.subsystems.datasources.WildFlyDataSource",
          "com.ibm.ws.rsadapter.jdbc.WSJdbcDataSource",
          "com.sun.gjc.spi.base.AbstractDataSource",
          "org.apache.openejb.resource.jdbc.managed.local.ManagedDataSource");

  private JtaDataSources() {}

  /** Logs what happens on such a pool if the store has not been told to join. */
  public static void warn(DataSource dataSource) {
    if (isManagedAgroal(dataSource)
        || SERVERS.stream().anyMatch(name -> OptionalTypes.unwrap(dataSource, name).isPresent())) {
      LOG.log(Level.WARNING, "{0}", WARNING);
    }
  }

  /** Agroal, the pool of Quarkus, can also be used without transactions. */
  private static boolean isManagedAgroal(DataSource dataSource) {
    return OptionalTypes.unwrap(dataSource, AGROAL)
        .map(JtaDataSources::integration)
        .filter(integration -> !integration.getClass().getName().startsWith(AGROAL_ITSELF))
        .isPresent();
  }

  private static @Nullable Object integration(Object agroal) {
    return OptionalTypes.get(
        agroal, "getConfiguration", "connectionPoolConfiguration", "transactionIntegration");
  }
}
