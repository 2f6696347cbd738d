package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/**
 * Tests random orders with discounts, charges, fees and split payments. Concurrent callers refund
 * each order in random steps, and then it is cancelled. Refunds must never exceed the payment, and
 * in the end the card and the balance must each get back exactly what they paid.
 */
abstract class RandomMoneyContract extends StoreContract {
  private static final int CALLERS = 3;
  private static final int STEPS = 4;
  private static final long OPENING_BALANCE = 1_000_000;

  private int orders() {
    return Math.max(1, sequences() / 20);
  }

  private static Money money(Random random, int most) {
    return Money.of(random.nextInt(4) == 0 ? 0 : random.nextInt(most));
  }

  private static Checkout cart(UserId user, List<ProductOptionId> options, Random random) {
    Checkout cart = Checkout.by(user);
    for (ProductOptionId option : options.subList(0, 1 + random.nextInt(options.size()))) {
      cart =
          cart.item(option, 1 + random.nextInt(7))
              .addDiscount(option, money(random, 900))
              .addCharge(option, money(random, 500));
    }
    return cart.addDiscount(money(random, 2_000))
        .addFee(money(random, 3_000))
        .fromBalance(money(random, 4_000));
  }

  /**
   * Refunds a random amount or random units. Returns the amounts refunded to the provider and to
   * the balance, in that order.
   */
  private static long[] step(OrderingEngine shop, Order order, Random random) {
    if (random.nextInt(STEPS) == 0) {
      Optional<Refund> refund =
          value(shop.orders().refundGoodwill(order.id(), money(random, 3_000).plus(Money.of(1))));
      return refund.map(RandomMoneyContract::split).orElseGet(() -> new long[2]);
    }
    OrderItem item = order.items().get(random.nextInt(order.items().size()));
    ReturnedItem units =
        ReturnedItem.toStock(item.optionId(), 1 + random.nextInt((int) item.quantity()))
            .keep(money(random, 300));
    return value(shop.orders().grantRefund(order.id(), NewRefund.empty().item(units), newKey()))
        .map(RandomMoneyContract::split)
        .orElseGet(() -> new long[2]);
  }

  private static <T> Optional<T> value(Outcome<T> outcome) {
    return outcome.fold(Optional::of, rejection -> Optional.empty());
  }

  private static long[] split(Refund refund) {
    return new long[] {
      refund.amount().minus(refund.toBalance()).amount(), refund.toBalance().amount()
    };
  }

  @Test
  void randomRefundsReturnAllMoneyToItsSource() throws Exception {
    long seed = Long.getLong("money.seed", System.nanoTime());
    ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
    try {
      List<ProductOptionId> options =
          List.of(option(997, 1_000_000), option(10, 1_000_000), option(333, 1_000_000));
      UserId user = user(OPENING_BALANCE);
      for (int i = 0; i < orders(); i++) {
        assertFullyRefunded(engine, user, options, seed + i, callers);
      }
    } finally {
      callers.shutdown();
    }
  }

  private void assertFullyRefunded(
      OrderingEngine shop,
      UserId user,
      List<ProductOptionId> options,
      long seed,
      ExecutorService callers)
      throws Exception {
    String repeat = "-Dmoney.seed=" + seed;
    var random = new Random(seed);
    OrderId id = shop.orders().place(cart(user, options, random)).orElseThrow().id();
    if (random.nextInt(3) == 0) {
      value(shop.orders().payFromBalance(id, money(random, 4_000)));
    }
    Order placed = shop.orders().find(id).orElseThrow();
    long paidByCard = placed.toPay().amount();
    if (random.nextInt(5) > 0 && placed.status() == OrderStatus.PLACED) {
      receive(shop, id, "card " + id, paidByCard);
    } else {
      paidByCard = 0;
    }
    List<Future<long[]>> steps = new ArrayList<>();
    for (int i = random.nextInt(STEPS); i > 0; i--) {
      var own = new Random(random.nextLong());
      steps.add(callers.submit(() -> step(shop, placed, own)));
    }
    long toCard = 0;
    for (Future<long[]> step : steps) {
      toCard += step.get()[0];
    }
    Order before = shop.orders().find(id).orElseThrow();
    assertThat(before.refundedAmount()).as(repeat).isLessThanOrEqualTo(before.paymentAmount());
    assertThat(owed(shop, id)).as(repeat).isEqualTo(toCard);
    shop.orders().cancel(id).orElseThrow();
    assertThat(owed(shop, id)).as(repeat).isEqualTo(paidByCard);
    assertThat(balance(user)).as(repeat).isEqualTo(OPENING_BALANCE);
  }

  private static long owed(OrderingEngine shop, OrderId order) {
    return shop.payments().pendingRefunds(order).stream()
        .mapToLong(refund -> refund.amount().amount())
        .sum();
  }
}
