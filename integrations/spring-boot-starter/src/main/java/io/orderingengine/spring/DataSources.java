package io.orderingengine.spring;

import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;

/** Relates data sources to their proxies and transaction managers. */
final class DataSources {
  private DataSources() {}

  /** The managers of JDBC, JPA and Hibernate have this property, but no common type for it. */
  static @Nullable DataSource of(PlatformTransactionManager manager) {
    var bean = new BeanWrapperImpl(manager);
    return bean.isReadableProperty("dataSource")
            && bean.getPropertyValue("dataSource") instanceof DataSource found
        ? found
        : null;
  }

  static boolean isManagedBy(DataSource dataSource, PlatformTransactionManager manager) {
    DataSource managed = of(manager);
    return managed != null && isSameDatabase(managed, dataSource);
  }

  /** Returns whether two data sources differ only in lazy and transaction-aware proxies. */
  static boolean isSameDatabase(DataSource first, DataSource second) {
    return target(first).equals(target(second));
  }

  private static DataSource target(DataSource dataSource) {
    DataSource unaware = transactionUnaware(dataSource);
    return unaware instanceof LazyConnectionDataSourceProxy lazy
        ? target(Objects.requireNonNull(lazy.getTargetDataSource()))
        : unaware;
  }

  /** Returns a data source whose connections do not belong to the application's transactions. */
  static DataSource transactionUnaware(DataSource dataSource) {
    return dataSource instanceof TransactionAwareDataSourceProxy proxy
        ? Objects.requireNonNull(proxy.getTargetDataSource())
        : dataSource;
  }
}
