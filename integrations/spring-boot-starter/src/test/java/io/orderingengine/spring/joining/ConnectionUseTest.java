package io.orderingengine.spring.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.spring.SpringTransactions;
import io.orderingengine.spring.joining.Setup.Manager;
import io.orderingengine.spring.joining.Setup.Proxies;
import io.orderingengine.user.NewUser;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tests that joining through {@code SpringTransactions} does not exhaust the pool. */
@Tag("everything")
final class ConnectionUseTest {
  private static final int CALLERS = 40;
  private static final int CALLS = 5;

  @Test
  void commandOutsideTransactionsNeedsOnlyTheReserve() throws SQLException {
    List<Connection> held = new ArrayList<>();
    try (var pool = Database.hikari("jdbc:h2:mem:exhausted", true)) {
      pool.setConnectionTimeout(2_000);
      Schema.in(pool).migrate();
      var manager = new DataSourceTransactionManager(pool);
      var store = JdbiStore.of(pool).joining(SpringTransactions.of(manager)).build();
      try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
        engine.users().register(NewUser.named("Ada")).orElseThrow();
        while (held.size() < 8) {
          held.add(pool.getConnection());
        }

        assertThat(engine.users().register(NewUser.named("Ben")).isAccepted()).isTrue();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "NO_TRANSACTION,false",
    "NO_TRANSACTION,true",
    "AFTER_COMMIT,false",
    "AFTER_COMMIT,true",
    "AFTER_COMPLETION,false",
    "AFTER_COMPLETION,true",
    "NO_TRANSACTION AFTER_COMMIT AFTER_COMPLETION,false"
  })
  void fortyCallersShareTenConnections(String names, boolean autoCommit) throws Exception {
    List<Place> places = Stream.of(names.split(" ", -1)).map(Place::valueOf).toList();
    ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
    var start = new CyclicBarrier(CALLERS);
    try (var database = new Database(new Setup(Manager.JDBC, Proxies.NONE, autoCommit))) {
      try (var app = new Application(database, Joining.TYPED)) {
        Callable<Integer> caller =
            () -> {
              int index = start.await();
              for (int call = 0; call < CALLS; call++) {
                places.get((index + call) % places.size()).run(app, false, app::checkout);
              }
              return index;
            };
        for (var result : threads.invokeAll(Collections.nCopies(CALLERS, caller))) {
          result.get();
        }
      }
      assertThat(database.committedOrders()).isEqualTo(CALLERS * CALLS);
      assertThat(database.pool.closeLeaks(thread -> true)).isZero();
    } finally {
      threads.shutdownNow();
    }
  }
}
