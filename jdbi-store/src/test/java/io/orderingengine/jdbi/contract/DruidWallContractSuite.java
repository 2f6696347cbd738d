package io.orderingengine.jdbi.contract;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.wall.WallFilter;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.OrderingStore;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;

/** Runs the storage tests behind a Druid wall filter that only logs, as the startup advises. */
abstract class DruidWallContractSuite extends ReducedContractSuite {
  private final DruidDataSource pool = new DruidDataSource();

  DruidWallContractSuite(String url) {
    super(new TestDatabase.Supply(DatabaseKind.at(url)));
    var wall = new WallFilter();
    wall.setThrowException(false);
    pool.setProxyFilters(List.of(wall));
    pool.setUrl(url);
    pool.setTestWhileIdle(false);
    pool.setMaxActive(140);
  }

  abstract OrderingStore store(DataSource pool, String prefix);

  @Override
  protected StoreFixture newFixture() {
    return ((TestDatabase) super.newFixture()).openedBy(prefix -> store(pool, prefix));
  }

  @AfterAll
  void closePool() {
    pool.close();
  }
}
