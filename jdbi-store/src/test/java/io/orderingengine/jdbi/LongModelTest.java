package io.orderingengine.jdbi;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.ModelContract;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Many more random sequences of calls than the contract runs on a database. Each database has other
 * seeds; {@code -Dmodel.sequences=N} gives each more of them.
 */
@Tag("everything")
class LongModelTest {
  /** How many sequences the contract has already run on each database. */
  private static final int CONTRACT = 30;

  private abstract static class On extends ModelContract {
    private final int number;
    private final Supplier<StoreFixture> databases;

    On(int number, Supplier<StoreFixture> databases) {
      this.number = number;
      this.databases = databases;
    }

    @Override
    protected StoreFixture newFixture() {
      return databases.get();
    }

    @Override
    protected int sequences() {
      return Integer.getInteger("model.sequences", 100);
    }

    @Override
    protected long firstSeed() {
      return super.firstSeed() + CONTRACT + (long) number * sequences();
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class H2InMemory extends On {
    H2InMemory() {
      super(0, H2Databases.TUNED::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class H2InAFile extends On {
    H2InAFile() {
      super(1, H2Databases.IN_A_FILE::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class PostgreSql extends On {
    PostgreSql() {
      super(2, EachDatabase.POSTGRESQL::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class MariaDb extends On {
    MariaDb() {
      super(3, EachDatabase.MARIADB::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  @OnMySql
  class MySql extends On {
    MySql() {
      super(4, EachDatabase.MYSQL::take);
    }
  }
}
