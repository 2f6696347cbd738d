package io.orderingengine.spring.joining;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import com.arjuna.ats.jta.TransactionManager;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalPoolInterceptor;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.springframework.transaction.jta.JtaTransactionManager;

/** The JTA transaction manager, without a transaction log on disk. */
public final class Narayana {
  static {
    String store = "com.arjuna.ats.internal.arjuna.objectstore.VolatileStore";
    System.setProperty("ObjectStoreEnvironmentBean.objectStoreType", store);
    System.setProperty("ObjectStoreEnvironmentBean.stateStore.objectStoreType", store);
    System.setProperty("ObjectStoreEnvironmentBean.communicationStore.objectStoreType", store);
    System.setProperty("CoordinatorEnvironmentBean.transactionStatusManagerEnable", "false");
  }

  static final TransactionSynchronizationRegistry REGISTRY =
      new TransactionSynchronizationRegistryImple();

  private Narayana() {}

  public static JtaTransactionManager manager() {
    var manager = new JtaTransactionManager(TransactionManager.transactionManager());
    manager.setTransactionSynchronizationRegistry(REGISTRY);
    manager.afterPropertiesSet();
    return manager;
  }

  static AgroalDataSource enlistingPool(String url, boolean autoCommit, int size)
      throws SQLException {
    var settings = new AgroalDataSourceConfigurationSupplier();
    settings
        .connectionPoolConfiguration()
        .maxSize(size)
        .acquisitionTimeout(Duration.ofSeconds(10))
        .transactionIntegration(
            new NarayanaTransactionIntegration(TransactionManager.transactionManager(), REGISTRY))
        .connectionFactoryConfiguration()
        .jdbcUrl(url)
        .autoCommit(autoCommit);
    var pool = AgroalDataSource.from(settings);
    pool.setPoolInterceptors(List.of(new RollbackOnReturn()));
    return pool;
  }

  /** Without this, Agroal would pass a lost order on to the next cell, which would commit it. */
  private static final class RollbackOnReturn implements AgroalPoolInterceptor {
    @Override
    public void onConnectionReturn(Connection connection) {
      try {
        if (!connection.getAutoCommit()) {
          connection.rollback();
        }
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
