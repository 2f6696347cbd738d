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
 * Compares each database with the reference model on more random call sequences than the store
 * contract runs. {@code -Dmodel.sequences=N} sets the number of sequences.
 */
@Tag("soak")
class LongModelTest {
  private abstract static class DatabaseModelContract extends ModelContract {
    private final Supplier<StoreFixture> databases;

    DatabaseModelContract(Supplier<StoreFixture> databases) {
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
  class H2InMemory extends DatabaseModelContract {
    H2InMemory() {
      super(H2Databases.IN_MEMORY::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class H2InAFile extends DatabaseModelContract {
    H2InAFile() {
      super(H2Databases.IN_FILE::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class PostgreSql extends DatabaseModelContract {
    PostgreSql() {
      super(DatabaseKind.POSTGRESQL::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class MariaDb extends DatabaseModelContract {
    MariaDb() {
      super(DatabaseKind.MARIADB::take);
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  @RequiresMySql
  class MySql extends DatabaseModelContract {
    MySql() {
      super(DatabaseKind.MYSQL::take);
    }
  }
}
