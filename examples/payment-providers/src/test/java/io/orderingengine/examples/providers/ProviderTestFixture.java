package io.orderingengine.examples.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** A fixture with a restartable engine and one unpaid order of 1,000. */
final class ProviderTestFixture implements AutoCloseable {
  private final InMemoryStore store = InMemoryStore.create();
  private final SettableClock clock = SettableClock.at(TestShop.START);
  private final Logger logger;

  /** The messages that the integration under test has logged. */
  final List<String> errors = new CopyOnWriteArrayList<>();

  OrderingEngine engine = open();
  final OrderId id = place(engine);

  ProviderTestFixture(Class<?> provider) {
    logger = Logger.getLogger(provider.getName());
    logger.setFilter(entry -> !errors.add(new SimpleFormatter().formatMessage(entry)));
  }

  static OrderId place(OrderingEngine engine) {
    ShopFixtures fixtures = ShopFixtures.over(engine);
    Checkout cart =
        Checkout.by(fixtures.user("Ada", 0).id()).item(fixtures.product("Mug", 1_000, 5).id(), 1);
    return engine.orders().place(cart).orElseThrow().id();
  }

  static InputStream body(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  /** Returns a body that never ends. */
  static InputStream endlessBody() {
    return new InputStream() {
      @Override
      public int read() {
        return ' ';
      }

      @Override
      public int read(byte[] bytes, int offset, int length) {
        return length;
      }
    };
  }

  private OrderingEngine open() {
    return OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build();
  }

  void restart() {
    engine.close();
    engine = open();
  }

  void refundWith(RefundHandler handler) {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(handler);
  }

  /** Advances the clock, runs maintenance once, and returns the number of failures. */
  int maintainAfter(Duration time) {
    clock.advance(time);
    return engine.maintenance().runOnce().failures().size();
  }

  void sendRefunds() {
    assertThat(maintainAfter(Duration.ofMinutes(20))).as("failures").isZero();
  }

  /** Records a payment of 600 from another provider. */
  void receiveElsewhere(String paymentId) {
    engine.payments().record(id, PaymentEvent.received(paymentId, Money.of(600))).orElseThrow();
  }

  /**
   * Cancels the order and runs maintenance. Asserts that only the refund of {@code paymentId} is
   * still pending, and that this refund needs an operator.
   */
  void cancelAndAssertRefundNeedsOperator(String paymentId) {
    cancel();
    assertThat(maintainAfter(Duration.ZERO) + maintainAfter(Duration.ZERO)).as("failures").isOne();
    assertThat(pending())
        .extracting(PendingRefund::paymentId, PendingRefund::amount, PendingRefund::status)
        .containsExactly(tuple(paymentId, Money.of(600), PendingRefund.Status.NEEDS_OPERATOR));
  }

  Order order() {
    return engine.orders().find(id).orElseThrow();
  }

  void cancel() {
    engine.orders().cancel(id).orElseThrow();
  }

  void refund(long amount) {
    engine.orders().refundGoodwill(id, Money.of(amount)).orElseThrow();
  }

  void exchangeAndCredit(long amount) {
    ProductOptionId large = ShopFixtures.over(engine).product("Large mug", 1_500, 1).id();
    ReturnedItem old = ReturnedItem.toStock(order().items().get(0).optionId(), 1);
    engine.orders().exchange(id, old, large, "exchange").orElseThrow();
    engine.orders().asStoreCredit().refundGoodwill(id, Money.of(amount)).orElseThrow();
  }

  List<PendingRefund> pending() {
    return engine.payments().pendingRefunds(id);
  }

  List<PaymentEvent> ledger() {
    return engine.payments().history(id).stream().map(RecordedPaymentEvent::event).toList();
  }

  /** Returns the order's net received amount, computed from the ledger. */
  long held() {
    List<PaymentEvent> ledger = ledger();
    List<String> failed =
        ledger.stream()
            .filter(event -> event.type() == PaymentEvent.Type.REFUND_FAILED)
            .map(PaymentEvent::id)
            .toList();
    return ledger.stream()
        .mapToLong(
            event ->
                switch (event.type()) {
                  case RECEIVED, REINSTATED -> event.amount().amount();
                  case REVERSED -> -event.amount().amount();
                  case REFUNDED -> failed.contains(event.id()) ? 0 : -event.amount().amount();
                  case REFUND_FAILED -> 0;
                })
        .sum();
  }

  /**
   * Asserts that both the provider and the ledger show the expected net amount. Also asserts that
   * no refund is pending and that no error was logged.
   *
   * @param books the net amount according to the provider
   */
  void assertSettled(long books, long expected) {
    assertThat(books).as("the provider's books").isEqualTo(expected);
    assertThat(held()).as("the ledger").isEqualTo(expected);
    assertThat(pending()).isEmpty();
    assertThat(errors).isEmpty();
  }

  @Override
  public void close() {
    logger.setFilter(null);
    engine.close();
  }
}
