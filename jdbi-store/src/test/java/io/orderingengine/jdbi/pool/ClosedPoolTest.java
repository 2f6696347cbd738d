package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mchange.v2.c3p0.ComboPooledDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Tests the connection reserve with pools that have no {@code isClosed} method. The reserve's
 * threads must end when such a pool is closed, but must keep running during an outage.
 */
@Tag("everything")
class ClosedPoolTest {
  /**
   * How long the test waits for threads to end. This is shorter than the threads' idle timeout, so
   * that an idle timeout cannot make the test pass.
   */
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final ClassLoader server = Thread.currentThread().getContextClassLoader();
  private final ClassLoader application = new ClassLoader(server) {};
  private Runnable closePool = () -> {};

  @AfterEach
  void close() {
    Thread.currentThread().setContextClassLoader(server);
    closePool.run();
  }

  private AgroalDataSource agroal(int size) throws SQLException {
    AgroalDataSource agroal =
        AgroalDataSource.from(
            new AgroalDataSourceConfigurationSupplier()
                .metricsEnabled()
                .connectionPoolConfiguration(
                    pool ->
                        pool.maxSize(size)
                            .connectionFactoryConfiguration(factory -> factory.jdbcUrl(url))));
    closePool = agroal::close;
    return agroal;
  }

  private DataSource c3p0(int size) {
    var pool = new ComboPooledDataSource();
    pool.setJdbcUrl(url);
    pool.setInitialPoolSize(1);
    pool.setMinPoolSize(1);
    pool.setMaxPoolSize(size);
    closePool = pool::close;
    return pool;
  }

  private JdbiStore store(DataSource pool) {
    Schema.in(pool).migrate();
    Thread.currentThread().setContextClassLoader(application);
    return JdbiStore.of(pool).build();
  }

  private List<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getContextClassLoader() == application)
        .filter(thread -> thread.getName().startsWith("ordering-engine"))
        .toList();
  }

  private void assertThreadsEnd() {
    Waits.await("the threads end")
        .atMost(SHUTDOWN_TIMEOUT)
        .untilAsserted(() -> assertThat(threads()).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"Agroal, 5", "Agroal, 1", "c3p0, 5", "c3p0, 1"})
  void threadsEndAfterThePoolIsClosed(String name, int size) throws Exception {
    try (JdbiStore store = store(name.equals("Agroal") ? agroal(size) : c3p0(size))) {
      assertThat(store.reserveIds(1)).isPositive();
      closePool.run();
      assertThreadsEnd();
      assertThatThrownBy(() -> store.reserveIds(1)).isInstanceOf(StoreUnavailableException.class);
      assertThat(threads()).isEmpty();
    }
  }

  @Test
  void connectionReserveIsRefilledAfterOutage() throws Exception {
    AgroalDataSource pool = agroal(5);
    var failures = new AtomicInteger();
    var wrapper = new DelegatingDataSource(pool);
    DataSource down =
        new DelegatingDataSource(pool) {
          @Override
          public Connection getConnection() throws SQLException {
            failures.incrementAndGet();
            throw new SQLException("This connection has been closed.", "08003");
          }
        };
    try (JdbiStore store = store(wrapper)) {
      wrapper.setTargetDataSource(down);
      Waits.await("renewals keep failing").until(() -> failures.get() >= 3);
      long before = pool.getMetrics().acquireCount();
      wrapper.setTargetDataSource(pool);
      Waits.await("the reserve borrows").until(() -> pool.getMetrics().acquireCount() > before);
      assertThat(store.reserveIds(1)).isPositive();
    }
  }

  @Test
  void connectionReserveIsRestartedIfWrappedPoolIsReplaced() throws Exception {
    var wrapper = new DelegatingDataSource(agroal(5));
    try (JdbiStore store = store(wrapper)) {
      closePool.run();
      assertThreadsEnd();
      AgroalDataSource next = agroal(5);
      wrapper.setTargetDataSource(next);
      assertThat(store.reserveIds(1)).isPositive();
      Waits.await("the reserve is full").until(() -> next.getMetrics().activeCount() == 2);
    }
  }

  @Test
  void connectionReserveIsStartedByNextCallAfterPoolGrows() throws Exception {
    AgroalDataSource pool = agroal(1);
    try (JdbiStore store = store(pool)) {
      pool.getConfiguration().connectionPoolConfiguration().setMaxSize(5);
      assertThat(store.reserveIds(1)).isPositive();
      Waits.await("the reserve is full").until(() -> pool.getMetrics().activeCount() == 2);
    }
  }
}
