package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.ModelContract;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * More random sequences of calls on each database than the contract runs there. {@code
 * -Dmodel.sequences=N} sets how many.
 */
@Tag("soak")
class LongModelTest {
  private abstract static class On extends ModelContract {
    private final Supplier<StoreFixture> databases;

    On(Supplier<StoreFixture> databases) {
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
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class H2InMemory extends On {
    H2InMemory() {
      super(H2Databases.IN_MEMORY::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class H2InAFile extends On {
    H2InAFile() {
      super(H2Databases.IN_A_FILE::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class PostgreSql extends On {
    PostgreSql() {
      super(DatabaseKind.POSTGRESQL::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class MariaDb extends On {
    MariaDb() {
      super(DatabaseKind.MARIADB::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  @RequiresMySql
  class MySql extends On {
    MySql() {
      super(DatabaseKind.MYSQL::take);
    }
  }
}
