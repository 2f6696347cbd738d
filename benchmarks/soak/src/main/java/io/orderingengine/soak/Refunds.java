package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.soak.CardProvider.Kind;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Kills a database server and a worker process while the worker refunds and cancels card orders and
 * sends the refunds. Checks that each refund is made exactly once, with each kind of provider.
 */
final class Refunds {
  /** Held in a field, because a logger that is garbage collected loses its level. */
  private static final Logger MAINTENANCE_LOG = Logger.getLogger("io.orderingengine.maintenance");

  private static final Logger PAYMENTS_LOG = Logger.getLogger("io.orderingengine.payments");

  private Refunds() {}

  /** Suppresses the warnings about refund attempts that the fake provider drops on purpose. */
  static void hideFailedAttempts() {
    PAYMENTS_LOG.setLevel(Level.SEVERE);
    MAINTENANCE_LOG.setLevel(Level.SEVERE);
  }

  /** Runs once for each of the two provider kinds, with half of the kills each, rounded up. */
  static Finding run(Server server, int kills) throws Exception {
    hideFailedAttempts();
    int each = (kills + 1) / 2;
    Finding first = run(server, each, Kind.FORGETS_KEYS);
    Finding second = run(server, each, Kind.CANNOT_LIST);
    return new Finding(
        first.isRight() && second.isRight(),
        "%,d kills of the server and %,d of the shop per provider; %s; %s"
            .formatted(each, each, first.figures(), second.figures()));
  }

  private static Finding run(Server server, int kills, Kind kind) throws Exception {
    var settlement = new Settlement();
    var provider = new CardProvider(kind, settlement.clock());
    try (HikariDataSource pool = Shop.pool(server.url());
        ProviderServer api = ProviderServer.start(provider)) {
      Shop shop = Shop.open(pool);
      var client = new ProviderClient(api.port(), kind);
      Kills.run(
          server,
          kills,
          (url, name) -> CardSeller.start(shop, client, url, name),
          provider::charges);
      return settle(pool, provider, settlement);
    }
  }

  private static Finding settle(
      HikariDataSource pool, CardProvider provider, Settlement settlement) {
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .store(JdbiStore.of(pool).build())
            .clock(settlement.clock())
            .build()) {
      settlement.run(engine, provider);
      Finding found = provider.compare(engine);
      AuditReport audit = engine.audit();
      return new Finding(
          found.isRight() && audit.isClean(),
          "one that %s: %s, %,d looked up by an operator, %s"
              .formatted(
                  provider.kind().description,
                  found.figures(),
                  settlement.lookups(),
                  audit.isClean() ? "the books add up" : audit.drifts()));
    }
  }
}
