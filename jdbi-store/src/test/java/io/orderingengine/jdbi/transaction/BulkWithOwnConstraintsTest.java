package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;

/** Tests bulk jobs on tables to which the application has added constraints. */
@Tag("everything")
class BulkWithOwnConstraintsTest {
  @OnEachDatabase
  void onlyTheItemsThatViolateAConstraintAreRejected(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    Jdbi.create(database)
        .useHandle(
            handle -> {
              handle.execute("CREATE UNIQUE INDEX one_email ON ordering_user (email)");
              handle.execute(
                  "ALTER TABLE ordering_user ADD CONSTRAINT no_bob CHECK (name <> 'Bob')");
            });
    var commits = new AtomicInteger();
    Map<Integer, String> rejected = new TreeMap<>();
    try (HikariDataSource pool = TestDatabase.pool(database);
        OrderingEngine engine = engineOn(JdbiStore.of(pool).build(), commits)) {
      engine.inBulk(
          IntStream.range(0, 60).boxed().toList(),
          (bulk, i) ->
              bulk.registerUser(
                  NewUser.named(i == 7 ? "Bob" : "Ada")
                      .email((i % 10 == 5 ? 0 : i) + "@example.org"),
                  "user-" + i),
          (i, outcome) ->
              outcome.rejection().ifPresent(reason -> rejected.put(i, reason.message())));

      assertThat(rejected).containsOnlyKeys(5, 7, 15, 25, 35, 45, 55);
      assertThat(rejected.get(7)).containsIgnoringCase("no_bob");
      assertThat(rejected.get(55)).containsIgnoringCase("one_email").doesNotContain("conn=");
      assertThat(engine.users().search("Ada", 100)).hasSize(53);
      assertThat(commits).as("only the first duplicate gets 100 attempts").hasValueLessThan(350);
    }
  }

  private static OrderingEngine engineOn(OrderingStore store, AtomicInteger commits) {
    var counting =
        new ForwardingStore(store) {
          @Override
          public void commit(Changes changes) {
            commits.incrementAndGet();
            super.commit(changes);
          }
        };
    return OrderingEngine.builder().manualMaintenance().store(counting).build();
  }
}
