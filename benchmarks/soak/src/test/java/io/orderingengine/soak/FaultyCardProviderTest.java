package io.orderingengine.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.soak.FaultyCardProvider.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the fake provider detects missing and duplicate refunds. */
@Tag("everything")
class FaultyCardProviderTest {
  private final HikariDataSource pool = SoakFixture.pool("jdbc:h2:mem:cards;DB_CLOSE_DELAY=-1");
  private final SoakFixture shop = SoakFixture.open(pool);
  private final RefundSettlementSimulator settlement = new RefundSettlementSimulator();
  private final OrderingEngine engine =
      OrderingEngine.builder()
          .manualMaintenance()
          .store(JdbiStore.of(pool).build())
          .clock(settlement.clock())
          .build();

  /** Returns a provider with {@code orders} new orders, each of which was charged twice. */
  private FaultyCardProvider provider(Kind kind, int orders) {
    RefundCrashSoak.hideFailedAttempts();
    var provider = new FaultyCardProvider(kind, settlement.clock());
    Checkout cart = Checkout.by(shop.customer()).item(shop.mug(), 3);
    for (int i = 0; i < orders; i++) {
      OrderId order = engine.orders().place(cart).orElseThrow().id();
      provider.charge(order, "first-" + i, 3);
      provider.charge(order, "second-" + i, 3);
    }
    return provider;
  }

  @AfterEach
  void close() {
    engine.close();
    pool.close();
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void duplicatePaymentsAreRefundedExactlyOnce(Kind kind) {
    FaultyCardProvider provider = provider(kind, 30);
    settlement.run(engine, provider);
    assertThat(provider.compare(engine).summary())
        .endsWith(" 0 forgotten, 0 refunded twice")
        .doesNotContain(" 0 lost responses");
    assertThat(engine.audit().isClean()).isTrue();
  }

  @Test
  void detectsMissingRefund() {
    assertFound(provider(Kind.FORGETS_KEYS, 1), "1 forgotten, 0 refunded twice");
  }

  @Test
  void detectsDuplicateRefund() {
    FaultyCardProvider provider = provider(Kind.FORGETS_KEYS, 1);
    settlement.run(engine, provider);
    provider.payOut("first-0", 3);
    assertFound(provider, "0 forgotten, 1 refunded twice");
  }

  private void assertFound(FaultyCardProvider provider, String figures) {
    SoakResult found = provider.compare(engine);
    assertThat(found.passed()).isFalse();
    assertThat(found.summary()).contains(figures);
  }
}
