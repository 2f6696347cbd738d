package io.orderingengine.spring.joining;

import static io.orderingengine.spring.joining.Scopes.afterCommit;
import static io.orderingengine.spring.joining.Scopes.in;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spring.SpringTransactions;
import io.orderingengine.user.NewUser;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** A program that has Spring JDBC, but no Spring Boot, JPA or JTA. */
final class PlainSpringProgram {
  private PlainSpringProgram() {}

  static void run(DataSource pool) {
    var manager = new DataSourceTransactionManager(pool);
    // tag::spring[]
    OrderingStore store = JdbiStore.of(pool).joining(SpringTransactions.of(manager)).build();
    // end::spring[]
    try (var engine = OrderingEngine.builder().store(store).build()) {
      Scopes.catchingRollback(in(manager, registering(engine, "Undone"), Scopes::rollBack));
      in(manager, afterCommit(registering(engine, "Stored"))).run();
    }
  }

  private static Runnable registering(OrderingEngine engine, String name) {
    return () -> engine.users().register(NewUser.named(name)).orElseThrow();
  }
}
