package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Repayments;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  @Test
  @Tag("everything")
  void everyPaymentIsRefundedToItsSourceAfterCancellation() {
    for (int seed = 0; seed < SEEDS; seed++) {
      boolean isShared = seed % 2 == 0;
      try (TestShop shop =
          TestShop.open(engine -> engine.repayments(true).sharedRefunds(isShared))) {
        var scenario = new Scenario(shop, seed);
        scenario.run();
        scenario.cancelAndAssertFullRefund();
      }
    }
  }

  private static final class Scenario {
    private final Map<String, Long> received = new HashMap<>();
    private final Map<String, Money> disputed = new HashMap<>();
    private final TestShop shop;
    private final int seed;
    private final Orders orders;
    private final Repayments repayments;
    private final UserId ada;
    private final ProductOptionId mug;
    private final OrderId order;

    Scenario(TestShop shop, int seed) {
      this.shop = shop;
      this.seed = seed;
      orders = shop.engine().orders();
      repayments = shop.engine().repayments();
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
            case 0, 1, 2 -> orders.reportPayment(order, card, receive(card, amount));
            case 3 -> orders.confirmPayment(order, card, receive(card, amount));
            case 4 -> orders.payFromBalance(order, amount);
            case 5 -> orders.pay(order);
            case 6 -> orders.acceptUnpaid(order);
            case 7 -> orders.refund(order, amount);
            case 8 -> orders.refundItems(order, List.of(ReturnedItem.toStock(mug, 1)));
            case 9, 10 -> repayments.returned(card, "dispute", dispute(card, amount));
            case 11 -> repayments.failed(card, "dispute", dispute(card, amount));
            default -> repayments.next(card).map(due -> repayments.done(due.id()));
          };
    }

    private Money receive(String card, Money soFar) {
      received.merge(card, soFar.amount(), Math::max);
      return soFar;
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
      disputed.keySet().retainAll(received.keySet());
      disputed.forEach((card, amount) -> repayments.failed(card, "dispute", amount).orElseThrow());
      Map<String, Long> back = new HashMap<>();
      repayments.of(order).stream()
          .filter(each -> each.failedAt() == null)
          .forEach(each -> back.merge(each.reference(), each.amount().amount(), Long::sum));
      assertThat(back).as("repayments of seed %d", seed).isEqualTo(received);
      assertThat(shop.engine().balances().find(ada).orElseThrow().amount())
          .as("balance of seed %d", seed)
          .isEqualTo(Money.of(BALANCE));
    }
  }
}
