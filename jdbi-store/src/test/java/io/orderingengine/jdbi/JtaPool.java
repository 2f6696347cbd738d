package io.orderingengine.jdbi;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import com.arjuna.ats.jta.TransactionManager;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSourceListener;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.exceptionsorter.PostgreSQLExceptionSorter;
import io.agroal.api.transaction.TransactionIntegration;
import io.agroal.narayana.NarayanaTransactionIntegration;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Agroal and Narayana, as Quarkus sets them up. */
final class JtaPool {
  /** It logs each timeout with the stacks of all threads. */
  private static final Logger NARAYANA = Logger.getLogger("com.arjuna");

  static {
    NARAYANA.setLevel(Level.OFF);
    String store = "com.arjuna.ats.internal.arjuna.objectstore.VolatileStore";
    System.setProperty("ObjectStoreEnvironmentBean.objectStoreType", store);
    System.setProperty("ObjectStoreEnvironmentBean.stateStore.objectStoreType", store);
    System.setProperty("ObjectStoreEnvironmentBean.communicationStore.objectStoreType", store);
  }

  static final jakarta.transaction.TransactionManager TRANSACTIONS =
      TransactionManager.transactionManager();
  static final TransactionSynchronizationRegistry REGISTRY =
      new TransactionSynchronizationRegistryImple();

  static final int CONNECTIONS = 5;

  private JtaPool() {}

  /** A pool that takes part in JTA transactions. */
  static AgroalDataSource on(EachDatabase kind, AgroalDataSourceListener... listeners)
      throws SQLException {
    return on(kind, new NarayanaTransactionIntegration(TRANSACTIONS, REGISTRY), listeners);
  }

  static AgroalDataSource on(
      EachDatabase kind, TransactionIntegration integration, AgroalDataSourceListener... listeners)
      throws SQLException {
    String url =
        kind == EachDatabase.H2
            ? "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"
            : kind.url();
    return at(url, integration, listeners);
  }

  /** Returns a pool that enlists its connections as XA resources or as local transactions. */
  static AgroalDataSource atRepeatableRead(EachDatabase kind, String url, boolean xa)
      throws SQLException {
    var settings = new AgroalDataSourceConfigurationSupplier();
    var factory =
        settings
            .connectionPoolConfiguration()
            .maxSize(CONNECTIONS)
            .transactionIntegration(new NarayanaTransactionIntegration(TRANSACTIONS, REGISTRY))
            .connectionFactoryConfiguration()
            .jdbcUrl(url)
            .jdbcTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    if (xa) {
      factory.connectionProviderClassName(xaDataSource(kind));
    }
    return AgroalDataSource.from(settings);
  }

  private static String xaDataSource(EachDatabase kind) {
    return switch (kind) {
      case H2 -> "org.h2.jdbcx.JdbcDataSource";
      case POSTGRESQL -> "org.postgresql.xa.PGXADataSource";
      case MARIADB -> "org.mariadb.jdbc.MariaDbDataSource";
      case MYSQL, MYSQL_ONE_BY_ONE -> "com.mysql.cj.jdbc.MysqlXADataSource";
    };
  }

  static AgroalDataSource withoutAutoCommit(String url) throws SQLException {
    return at(url, false, new NarayanaTransactionIntegration(TRANSACTIONS, REGISTRY));
  }

  static AgroalDataSource at(
      String url, TransactionIntegration integration, AgroalDataSourceListener... listeners)
      throws SQLException {
    return at(url, true, integration, listeners);
  }

  private static AgroalDataSource at(
      String url,
      boolean autoCommit,
      TransactionIntegration integration,
      AgroalDataSourceListener... listeners)
      throws SQLException {
    return AgroalDataSource.from(
        new AgroalDataSourceConfigurationSupplier()
            .metricsEnabled()
            .connectionPoolConfiguration(
                pool ->
                    pool.maxSize(CONNECTIONS)
                        .transactionIntegration(integration)
                        .exceptionSorter(new PostgreSQLExceptionSorter())
                        .connectionFactoryConfiguration(
                            factory -> factory.jdbcUrl(url).autoCommit(autoCommit))),
        listeners);
  }
}
