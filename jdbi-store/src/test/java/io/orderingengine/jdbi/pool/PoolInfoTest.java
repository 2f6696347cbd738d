package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

class PoolInfoTest {
  private static final int SIZE = 40;

  @Test
  void poolSizeIsFoundThroughWrappers() {
    try (var pool = new HikariDataSource()) {
      pool.setMaximumPoolSize(SIZE);
      assertIsFound(pool, pool);
      assertIsFound(pool, new TransactionAwareDataSourceProxy(pool));
      assertIsFound(pool, new ProxyDataSource(pool));
      assertIsFound(pool, new LazyConnectionDataSourceProxy(new ProxyDataSource(pool)));
    }
  }

  private static void assertIsFound(DataSource pool, DataSource wrapper) {
    assertThat(PoolInfo.of(wrapper)).isEqualTo(new PoolInfo(pool, SIZE, false));
  }

  @Test
  void poolIsReportedAsPossiblyEmptyIfMinimumIdleIsZero() {
    try (var pool = new HikariDataSource()) {
      pool.setMinimumIdle(0);
      assertThat(PoolInfo.of(pool).mayBeEmpty()).isTrue();
    }
  }

  /** A stub of the getter chain that leads to an Agroal pool's maximum size. */
  public interface Agroal extends DataSource {
    Agroal getConfiguration();

    Agroal connectionPoolConfiguration();

    int maxSize();
  }

  @Test
  void agroalPoolSizeIsReadFromItsConfiguration() {
    var pool = new AtomicReference<Agroal>();
    pool.set(
        JdbcProxy.of(
            Agroal.class, null, (name, proceed) -> name.equals("maxSize") ? SIZE : pool.get()));
    assertThat(PoolInfo.of(pool.get()).size()).isEqualTo(SIZE);
  }

  @Test
  void unpooledDataSourceHasSizeZero() {
    assertThat(PoolInfo.of(new JdbcDataSource()).size()).isZero();
  }
}
