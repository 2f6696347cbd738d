package io.orderingengine.spring;

import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Finds the primary database behind a data source that routes between a primary and its replicas.
 */
final class PrimaryDataSource {
  private static final String SETTING = "ordering-engine.primary-data-source";

  private PrimaryDataSource() {}

  /**
   * Returns the data source for the engine's own transactions.
   *
   * @param key the routing key of the primary database as text, or null to use the application's
   *     data source unchanged
   * @throws IllegalStateException if there is no such key
   */
  static DataSource of(DataSource application, @Nullable String key) {
    if (key == null) {
      return application;
    }
    Map<String, DataSource> targets = targets(application);
    DataSource primary = targets.get(key);
    if (primary == null) {
      throw new IllegalStateException(
          "%s is '%s', but the lookup keys of the AbstractRoutingDataSource are %s"
              .formatted(SETTING, key, targets.keySet()));
    }
    return primary;
  }

  private static Map<String, DataSource> targets(DataSource application) {
    try {
      if (!application.isWrapperFor(AbstractRoutingDataSource.class)) {
        throw new IllegalStateException(
            SETTING + " is set, but the DataSource is no AbstractRoutingDataSource: remove it");
      }
      AbstractRoutingDataSource router = application.unwrap(AbstractRoutingDataSource.class);
      Map<String, DataSource> targets = new TreeMap<>();
      DataSource fallback = router.getResolvedDefaultDataSource();
      if (fallback != null) {
        targets.put("default", fallback);
      }
      router.getResolvedDataSources().forEach((key, target) -> targets.put(key.toString(), target));
      return targets;
    } catch (SQLException e) {
      throw new IllegalStateException("The DataSource cannot be unwrapped for " + SETTING, e);
    }
  }
}
