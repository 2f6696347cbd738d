package io.orderingengine.engine;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Applies a random sequence of provider payments, balance payments, refunds and disputes to one
 * order. After the order is cancelled and all disputes are won, every provider payment and the
 * balance must be refunded in full.
 */
class RandomPaymentsTest {
  private static final int SEEDS = 500;
  private static final int CALLS = 20;
  private static final long BALANCE = 5_000;
  private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

  @Test
  @Tag("everything")
  void everyPaymentIsRefundedToItsSourceAfterCancellation() {
    for (int seed = 0; seed < SEEDS; seed++) {
      boolean isShared = seed % 2 == 0;
      OrderingStore store = InMemoryStore.create();
      try (OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(store)
              .clock(Clock.fixed(NOW, ZoneOffset.UTC))
              .sharedRefunds(isShared)
              .build()) {
        var scenario = new Scenario(ShopFixtures.over(engine), store, seed);
        scenario.run();
        scenario.cancelAndAssertFullRefund();
      }
    }
  }

  private static final class Scenario {
    private final Map<String, Long> received = new HashMap<>();
    private final Map<String, Money> disputed = new HashMap<>();
    private final ShopFixtures shop;
    private final OrderingStore store;
    private final int seed;
    private final Orders orders;
    private final Payments payments;
    private final UserId ada;
    private final ProductOptionId mug;
    private final OrderId order;

    Scenario(ShopFixtures shop, OrderingStore store, int seed) {
      this.store = store;
      this.shop = shop;
      this.seed = seed;
      orders = shop.engine().orders();
      payments = shop.engine().payments();
      ada = shop.user("Ada", BALANCE).id();
      mug = shop.product("Mug", 300, 3).id();
      order = orders.place(Checkout.by(ada).item(mug, 3).addFee(Money.of(100))).orElseThrow().id();
    }

    void run() {
      var random = new SplittableRandom(seed);
      for (int i = 0; i < CALLS; i++) {
        call(
            random.nextInt(14),
            "card " + random.nextInt(3),
            Money.of(100L * random.nextInt(1, 12)));
      }
      assertThat(shop.engine().audit().drifts()).as("drifts of seed %d", seed).isEmpty();
    }

    private void call(int kind, String card, Money amount) {
      Object unused =
          switch (kind) {
            case 0, 1, 2 -> receive(card, amount);
            case 3 -> isNew(card) ? refuse(card, amount) : receive(card, amount);
            case 4 -> orders.payFromBalance(order, amount);
            case 5 -> orders.pay(order);
            case 6 -> orders.acceptUnpaid(order);
            case 7 -> orders.refundGoodwill(order, amount);
            case 8 ->
                orders.grantRefund(
                    order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey());
            case 9 -> payments.record(order, chargeback(card, amount));
            case 10 ->
                disputed.containsKey(card) || isNew(card)
                    ? payments.record(order, chargeback(card, amount))
                    : StoredPayments.untypedEvent(
                        shop.engine(), store, order, chargeback(card, amount));
            case 11 -> payments.record(order, reinstatement(card, amount));
            default -> sendWithoutId(card);
          };
    }

    private boolean isNew(String card) {
      return store.queries().find(Table.OUTSIDE_PAYMENTS.key(card)) == null;
    }

    private Order receive(String card, Money soFar) {
      received.merge(card, soFar.amount(), Math::max);
      return payments.record(order, PaymentEvent.received(card, soFar)).orElseThrow();
    }

    private long refuse(String card, Money amount) {
      received.put(card, amount.amount());
      return StoredPayments.refusedPayment(store, order, card, amount.amount(), NOW);
    }

    private Optional<PendingRefund> sendWithoutId(String card) {
      Optional<PendingRefund> next =
          payments.pendingRefunds(order).stream()
              .filter(refund -> refund.paymentId().equals(card))
              .findFirst();
      next.ifPresent(refund -> StoredPayments.sentWithoutId(shop.engine(), store, refund.id()));
      return next;
    }

    private PaymentEvent chargeback(String card, Money amount) {
      return PaymentEvent.reversed(card, "dispute", dispute(card, amount));
    }

    private PaymentEvent reinstatement(String card, Money amount) {
      return PaymentEvent.reinstated(card, "dispute", dispute(card, amount));
    }

    /**
     * Returns the disputed amount of a payment. A payment has only one dispute, so later calls
     * return the amount from the first call.
     */
    private Money dispute(String card, Money amount) {
      return disputed.computeIfAbsent(card, first -> amount);
    }

    void cancelAndAssertFullRefund() {
      orders.cancel(order).orElseThrow();
      disputed.forEach(
          (card, amount) -> payments.record(order, reinstatement(card, amount)).orElseThrow());
      Map<String, Long> back = new HashMap<>();
      StoreInvariants.rows(store.queries(), Table.REPAYMENTS).stream()
          .filter(each -> each.failedAt() == null)
          .forEach(each -> back.merge(each.reference(), each.amount(), Long::sum));
      assertThat(back).as("refunds of seed %d", seed).isEqualTo(received);
      assertThat(shop.engine().balances().find(ada).orElseThrow().amount())
          .as("balance of seed %d", seed)
          .isEqualTo(Money.of(BALANCE));
    }
  }
}
