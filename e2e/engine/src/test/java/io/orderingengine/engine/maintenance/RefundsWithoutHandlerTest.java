package io.orderingengine.engine.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests an engine without a refund handler. An unsent refund must never count as sent. */
@Isolated // installs a filter on the engine's logger
class RefundsWithoutHandlerTest {
  private static final Money PRICE = Money.of(1_000);
  private static final RefundHandler HANDLER = request -> "re_" + request.key();

  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  private final OrderingStore store = InMemoryStore.create();
  private final OrderingEngine plain = builder().build();

  private OrderingEngineBuilder builder() {
    return OrderingEngine.builder().manualMaintenance().store(store).clock(clock);
  }

  private OrderId place() {
    UserId ada = plain.users().register(NewUser.named("Ada")).orElseThrow().id();
    Product mug =
        plain.catalog().add(NewProduct.of("Acme", "Mug").option("red", PRICE, 1)).orElseThrow();
    return plain
        .orders()
        .place(Checkout.by(ada).item(mug.options().get(0).id(), 1))
        .orElseThrow()
        .id();
  }

  private OrderId paid() {
    OrderId order = place();
    return TestPayments.payByCard(plain, order, "pi_" + order).id();
  }

  private static void assertCancellationIsPending(OrderingEngine engine, OrderId order) {
    engine.orders().cancel(order).orElseThrow();
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::amount)
        .containsExactly(PRICE);
  }

  @Test
  void engineWithHandlerSendsTheRefundsOfAllEngines() {
    OrderId first = paid();
    OrderId second = paid();

    OrderingEngine engine = builder().refundHandler(HANDLER).build();

    assertCancellationIsPending(engine, first);
    assertCancellationIsPending(plain, second);
    assertThat(engine.maintenance().runOnce().orElseThrow().sentRefunds()).isEqualTo(2);
  }

  @Test
  void handlerThatIsSetLaterSendsEarlierRefund() {
    assertCancellationIsPending(plain, paid());

    MaintenanceSettings.of(plain.maintenance()).refundHandler(HANDLER);

    assertThat(plain.maintenance().runOnce().orElseThrow().sentRefunds()).isOne();
  }

  @Test
  void warningIsLoggedHourlyIfRefundIsPendingWithoutHandler() {
    OrderId order = place();
    plain.payments().record(order, PaymentEvent.received("pi", PRICE)).orElseThrow();
    plain.orders().cancel(order).orElseThrow();

    assertThat(warningsDuring(Duration.ofMinutes(4))).isEmpty();
    assertThat(warningsDuring(Duration.ofMinutes(90)))
        .hasSize(2)
        .allSatisfy(text -> assertThat(text).contains("no refund handler", "order " + order));
  }

  /** Runs maintenance every minute, and returns what the engine has logged about payments. */
  private List<String> warningsDuring(Duration time) {
    List<String> messages = new ArrayList<>();
    Logger logger = Logger.getLogger("io.orderingengine.payments");
    logger.setFilter(record -> messages.add(record.getMessage()));
    try {
      for (long minute = 0; minute < time.toMinutes(); minute++) {
        clock.advance(Duration.ofMinutes(1));
        plain.maintenance().runOnce().orElseThrow();
      }
    } finally {
      logger.setFilter(null);
    }
    return messages;
  }
}
