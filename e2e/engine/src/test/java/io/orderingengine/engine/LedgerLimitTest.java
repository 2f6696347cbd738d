package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the limit of 5,000 payments and payment events for one order. */
class LedgerLimitTest {
  private static final Money ONE = Money.of(1);

  private final OrderingStore store = InMemoryStore.create();
  private final OrderingEngine engine =
      OrderingEngine.builder().manualMaintenance().store(store).build();
  private final ShopFixtures shop = ShopFixtures.over(engine);
  private final Checkout cart =
      Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 9_000, 2).id(), 1);
  private final OrderId order = engine.orders().place(cart).orElseThrow().id();

  @AfterEach
  void close() {
    engine.close();
  }

  /** Stores payments of 1, and records only the last one, which also updates the order's row. */
  private void fill(int payments) {
    Changes.Builder rows = Changes.builder();
    Instant now = Instant.now();
    for (int i = 1; i < payments; i++) {
      rows.insert(
          Table.OUTSIDE_PAYMENTS,
          new OutsidePaymentRow(store.reserveIds(1), order.value(), "pi_" + i, 1, false, now, now));
    }
    store.commit(rows.build());
    engine.payments().record(order, PaymentEvent.received("last", ONE)).orElseThrow();
  }

  @Test
  @Tag("everything")
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void fullLedgerThrowsForNewFactsAndAcceptsKnownOnes() {
    fill(5_000);

    for (PaymentEvent event :
        List.of(PaymentEvent.received("more", ONE), PaymentEvent.refunded("last", "re_1", ONE))) {
      assertThatIllegalStateException()
          .isThrownBy(() -> engine.payments().record(order, event).orElseThrow())
          .withMessageContaining("limit of 5000");
    }
    assertThat(engine.payments().record(order, PaymentEvent.received("last", ONE)).wasReplayed())
        .isTrue();
    engine.orders().cancel(order).orElseThrow();
    assertThat(engine.payments().pendingRefunds(order)).hasSize(5_000);
    assertThat(engine.orders().details(order)).isPresent();
  }

  @Test
  void fullLedgerStopsNoOtherLineOfAStatement() {
    fill(5_000);
    List<String> results = new ArrayList<>();

    engine.inBulk(
        List.of(order, engine.orders().place(cart).orElseThrow().id()),
        (bulk, id) -> bulk.recordTransfer(id, "line-" + id, ONE),
        (id, outcome) -> results.add(outcome.fold(paid -> "ok", Rejection::code)));

    assertThat(results).containsExactly("INVALID_ITEM", "ok");
  }
}
