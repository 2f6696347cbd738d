package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.StoreWarningCollector;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the warning that a store cannot join transactions on an H2 file. */
@Isolated
@Tag("everything")
final class H2FileJoiningTest {
  @Test
  void buildWarnsOnlyIfStoreJoinsOnFile(@TempDir Path folder) {
    DataSource memory = H2Databases.inMemory();
    String url = "async:" + folder.resolve("shop") + ";WRITE_DELAY=0";
    try (var file = TestDatabase.pool(H2Databases.dataSource(url));
        var warnings = new StoreWarningCollector()) {
      Schema.in(memory).migrate();
      Schema.in(file).migrate();
      JdbiStore.of(memory).joining(Jdbi.create(memory)).build().close();
      JdbiStore.of(file).build().close();
      assertThat(warnings.containing("H2 file")).isEmpty();

      JdbiStore.of(file).joining(Jdbi.create(file)).build().close();
      assertThat(warnings.containing("H2 file"))
          .singleElement()
          .asString()
          .contains("cannot join", "outside", "H2 in memory");
    }
  }
}
