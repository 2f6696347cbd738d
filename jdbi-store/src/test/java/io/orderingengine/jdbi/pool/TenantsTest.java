package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.Users;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests data sources that depend on the calling thread, and the setup for several tenants. */
@Tag("everything")
class TenantsTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final int CALLERS = 40;

  enum NoReserve {
    MAY_BE_EMPTY,
    HIDDEN_POOL,
    TURNED_OFF
  }

  @ParameterizedTest
  @EnumSource
  void withoutAReserveEachReaderBorrowsOnHerOwnThread(NoReserve reason) {
    Set<Thread> borrowers = ConcurrentHashMap.newKeySet();
    try (TestDatabase database = DatabaseKind.POSTGRESQL.take();
        var pool = Storefront.pool(database.unpooled())) {
      pool.setMinimumIdle(reason == NoReserve.MAY_BE_EMPTY ? 0 : 10);
      DataSource wrapper =
          JdbcProxy.of(
              DataSource.class,
              pool,
              (method, proceed) -> {
                if (method.equals("getConnection")) {
                  borrowers.add(Thread.currentThread());
                } else if (reason == NoReserve.HIDDEN_POOL
                    && Set.of("unwrap", "isWrapperFor").contains(method)) {
                  throw new SQLException("not a wrapper");
                }
                return proceed.call();
              });
      try (var shop =
          new Storefront(
              database.store(wrapper).reserveConnections(reason != NoReserve.TURNED_OFF).build())) {
        shop.reads.forEach(
            (name, read) -> {
              var together = new CyclicBarrier(CALLERS);
              Storefront.start(
                      CALLERS,
                      () -> {
                        together.await();
                        return read.get() != null && borrowers.remove(Thread.currentThread());
                      })
                  .forEach(call -> assertThat(call).as(name).succeedsWithin(LIMIT).isEqualTo(true));
            });
      }
    }
  }

  // tag::tenant[]
  static OrderingEngine engineOf(String tenant, DataSource pool) {
    String prefix = tenant + "_";
    Schema.in(pool).tablePrefix(prefix).migrate();
    return OrderingEngine.builder().store(JdbiStore.of(pool).tablePrefix(prefix).build()).build();
  }

  // end::tenant[]

  @OnEachDatabase(
      value = {DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MYSQL)
  void oneEnginePerTenantSharesAPool(DatabaseKind kind) {
    try (var pool = Storefront.pool(kind.newDatabase());
        OrderingEngine north = engineOf("north", pool);
        OrderingEngine south = engineOf("south", pool)) {
      Map<String, OrderingEngine> tenants = Map.of("north", north, "south", south);
      var numbers = new AtomicInteger();
      Storefront.start(
              2 * CALLERS,
              () -> {
                int number = numbers.getAndIncrement();
                String tenant = number % 2 == 0 ? "north" : "south";
                String id = "customer-" + number / 2;
                Users users = tenants.get(tenant).users();
                users.register(NewUser.named(tenant).externalId(id)).orElseThrow();
                return Stream.generate(() -> users.findByExternalId(id).orElseThrow().name())
                    .limit(12)
                    .allMatch(tenant::equals);
              })
          .forEach(call -> assertThat(call).succeedsWithin(LIMIT).isEqualTo(true));

      tenants.forEach(
          (name, engine) ->
              assertThat(engine.users().search("th", 1_000))
                  .hasSize(CALLERS)
                  .map(User::name)
                  .containsOnly(name));
    }
  }
}
