package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.soak.FaultyCardProvider.Kind;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Checks that each refund is made exactly once despite crashes, with each kind of provider. A
 * worker process refunds and cancels card orders, while the database server and the worker are
 * killed repeatedly.
 */
final class RefundCrashSoak {
  /**
   * A strong reference to the logger, because a logger that is garbage collected loses its level.
   */
  private static final Logger MAINTENANCE_LOG = Logger.getLogger("io.orderingengine.maintenance");

  private static final Logger PAYMENTS_LOG = Logger.getLogger("io.orderingengine.payments");

  private RefundCrashSoak() {}

  /** Suppresses the warnings about refund attempts that the fake provider drops on purpose. */
  static void hideFailedAttempts() {
    PAYMENTS_LOG.setLevel(Level.SEVERE);
    MAINTENANCE_LOG.setLevel(Level.SEVERE);
  }

  /**
   * Runs the soak test against both kinds of provider. Each run performs half of {@code kills},
   * rounded up.
   */
  static SoakResult run(ScriptedDatabaseServer server, int kills) throws Exception {
    hideFailedAttempts();
    int each = (kills + 1) / 2;
    SoakResult first = run(server, each, Kind.FORGETS_KEYS);
    SoakResult second = run(server, each, Kind.CANNOT_LIST);
    return new SoakResult(
        first.passed() && second.passed(),
        "%,d kills of the server and %,d of the shop per provider; %s; %s"
            .formatted(each, each, first.summary(), second.summary()));
  }

  private static SoakResult run(ScriptedDatabaseServer server, int kills, Kind kind)
      throws Exception {
    var settlement = new RefundSettlementSimulator();
    var provider = new FaultyCardProvider(kind, settlement.clock());
    try (HikariDataSource pool = SoakFixture.pool(server.url());
        CardProviderServer api = CardProviderServer.start(provider)) {
      SoakFixture shop = SoakFixture.open(pool);
      var client = new CardProviderClient(api.port(), kind);
      CrashRecoverySoak.run(
          server, kills, (url, name) -> CardOrderWorker.start(shop, client, url, name));
      return settle(pool, provider, settlement);
    }
  }

  private static SoakResult settle(
      HikariDataSource pool, FaultyCardProvider provider, RefundSettlementSimulator settlement) {
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(JdbiStore.of(pool).build())
            .clock(settlement.clock())
            .build()) {
      settlement.run(engine, provider);
      SoakResult found = provider.compare(engine);
      AuditReport audit = engine.audit();
      return new SoakResult(
          found.passed() && audit.isClean(),
          "one that %s: %s, %,d looked up by an operator, %s"
              .formatted(
                  provider.kind().description,
                  found.summary(),
                  settlement.lookups(),
                  audit.isClean() ? "the books add up" : audit.drifts()));
    }
  }
}
