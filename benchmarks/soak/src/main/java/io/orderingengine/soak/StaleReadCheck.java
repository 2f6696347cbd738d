package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a cluster for stale reads. Each customer tops up a balance on one node and immediately
 * orders on the next node, which may not have applied the top-up yet. As a control, plain SQL must
 * miss a new user at least once.
 */
final class StaleReadCheck implements AutoCloseable {
  private final List<HikariDataSource> pools = new ArrayList<>();
  private final List<OrderingEngine> engines = new ArrayList<>();
  private final SoakFixture shop;
  private int notFound;
  private int refused;
  private int staleInPlainSql;

  private StaleReadCheck(ScriptedDatabaseServer server) {
    server.urls().forEach(url -> pools.add(SoakFixture.pool(url)));
    shop = SoakFixture.open(pools.get(0));
    for (HikariDataSource pool : pools) {
      engines.add(
          OrderingEngine.builder().manualMaintenance().store(JdbiStore.of(pool).build()).build());
    }
  }

  static SoakResult run(ScriptedDatabaseServer server, int customers) throws SQLException {
    try (var reads = new StaleReadCheck(server)) {
      for (int i = 0; i < customers; i++) {
        reads.visit(reads.engine(i), reads.engine(i + 1));
        reads.control(reads.engine(i), reads.pools.get((i + 1) % reads.pools.size()));
      }
      return new SoakResult(
          reads.notFound + reads.refused == 0 && reads.staleInPlainSql > 0,
          "%,d customers, %d refused, %d new users and orders not found; plain SQL missed %,d"
              .formatted(customers, reads.refused, reads.notFound, reads.staleInPlainSql));
    }
  }

  private OrderingEngine engine(int number) {
    return engines.get(number % engines.size());
  }

  private void visit(OrderingEngine one, OrderingEngine next) {
    UserId user = one.users().register(NewUser.named("Ada")).orElseThrow().id();
    notFound += next.users().find(user).isPresent() ? 0 : 1;
    one.balances().topUp(user, Money.of(1)).orElseThrow();
    Outcome<Order> order = next.orders().checkout(Checkout.by(user).item(shop.mug(), 1));
    refused += order.isAccepted() ? 0 : 1;
    notFound += order.isAccepted() && one.orders().find(order.orElseThrow().id()).isEmpty() ? 1 : 0;
  }

  private void control(OrderingEngine one, HikariDataSource next) throws SQLException {
    try (Connection connection = next.getConnection();
        PreparedStatement query =
            connection.prepareStatement("SELECT 1 FROM ordering_user WHERE id = ?")) {
      query.setLong(1, one.users().register(NewUser.named("Bea")).orElseThrow().id().value());
      try (ResultSet user = query.executeQuery()) {
        staleInPlainSql += user.next() ? 0 : 1;
      }
    }
  }

  @Override
  public void close() {
    engines.forEach(OrderingEngine::close);
    pools.forEach(HikariDataSource::close);
  }
}
