package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentNotFound;
import io.orderingengine.order.Repayment;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Money as payment providers and banks report it: in parts, twice, late, in any order, and back
 * again. The price is 1,000, paid as {@code c}, unless a test says otherwise.
 */
public abstract class MoneyFromOutsideContract extends StoreContract {
  private static final long PRICE = 1_000;

  private OrderingEngine shop;
  private UserId ada;
  private ProductOptionId shoes;
  private OrderId order;

  @BeforeEach
  void openShop() {
    shop = open(true);
    ada = user(5_000);
    shoes = option(PRICE, 100);
    order = placed();
  }

  @AfterEach
  void closeShop() {
    shop.close();
  }

  private OrderingEngine open(boolean repayments) {
    return OrderingEngine.builder()
        .store(store)
        .clock(clock)
        .events(true)
        .repayments(repayments)
        .build();
  }

  private OrderId placed() {
    return shop.orders().place(cart(ada, shoes, 1)).orElseThrow().id();
  }

  private Order pay(String reference, long amount) {
    return shop.orders().reportPayment(order, reference, Money.of(amount)).orElseThrow();
  }

  private Order returned(String movement, long amount) {
    return shop.repayments().returned("c", movement, Money.of(amount)).orElseThrow();
  }

  private Order failed(String movement, long amount) {
    return shop.repayments().failed("c", movement, Money.of(amount)).orElseThrow();
  }

  private Order cancel() {
    return shop.orders().cancel(order).orElseThrow();
  }

  private void refund(long amount) {
    shop.orders().refund(order, Money.of(amount)).orElseThrow();
  }

  private List<Repayment> owed() {
    return shop.repayments().due(PageRequest.oldestFirst(100)).items();
  }

  /** What must go back now, as the payment and the amount. */
  private List<String> due() {
    return owed().stream().map(due -> due.reference() + " " + due.amount()).toList();
  }

  private void send() {
    owed().forEach(due -> shop.repayments().done(due.id()).orElseThrow());
  }

  @Test
  void moneyComesInPartsAndIsReportedAgain() {
    Order part = pay("t", 600);
    assertThat(List.of(part.status(), part.toPay()))
        .containsExactly(OrderStatus.PLACED, Money.of(400));
    assertThat(pay("t", 1_000).status()).isEqualTo(OrderStatus.PAID);
    assertThat(pay("t", 600).toPay()).isEqualTo(Money.ZERO);
    assertThat(due()).isEmpty();
    assertThat(shop.orders().findByPaymentReference("t").orElseThrow().id()).isEqualTo(order);
  }

  @Test
  void moneyGoesBackThroughThePaymentThatHasMost() {
    Checkout cart = cart(ada, shoes, 1).fromBalance(Money.of(500));
    order = shop.orders().place(cart).orElseThrow().id();
    pay("a", 400);
    assertThat(pay("b", 100).status()).isEqualTo(OrderStatus.PAID);
    refund(450);
    assertThat(due()).containsExactly("a 400", "b 50");
    send();
    cancel();
    assertThat(due()).containsExactly("b 50");
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  /** Lets a payment meet the expiry of its order, and returns whether the order is paid. */
  private boolean meetsTheExpiry(String reference, long amount) {
    clock.advance(UNPAID_FOR);
    CompletableFuture<Integer> expiry =
        CompletableFuture.supplyAsync(() -> shop.orders().expireUnpaid(10));
    pay(reference, amount);
    expiry.join();
    return shop.orders().find(order).orElseThrow().status() == OrderStatus.PAID;
  }

  @Test
  void theRestMeetsTheExpiry() {
    for (int i = 0; i < 20; i++) {
      order = placed();
      String first = "a" + i;
      String rest = "b" + i;
      pay(first, 600);
      boolean isPaid = meetsTheExpiry(rest, 400);
      assertThat(due()).hasSize(isPaid ? 0 : 2);
      send();
    }
  }

  @Test
  void tooLittleMeetsTheExpiry() {
    pay("a", 600);
    assertThat(meetsTheExpiry("b", 300)).isFalse();
    shop.orders().expireUnpaid(10);
    assertThat(due()).containsExactlyInAnyOrder("a 600", "b 300");
  }

  @Test
  void aPartAndTheWholeAreConfirmedAtTheSameMoment() {
    for (int i = 0; i < 20; i++) {
      OrderId one = placed();
      String reference = "c" + i;
      CompletableFuture<Outcome<Order>> part =
          CompletableFuture.supplyAsync(
              () -> shop.orders().confirmPayment(one, reference, Money.of(600)));
      var unused = shop.orders().confirmPayment(one, reference, Money.of(PRICE));
      part.join();
      boolean isPaid = shop.orders().find(one).orElseThrow().status() == OrderStatus.PAID;
      long back = owed().stream().mapToLong(due -> due.amount().amount()).sum();
      assertThat(back)
          .as("the money of an order that is paid: %s", isPaid)
          .isEqualTo(isPaid ? 0 : PRICE);
      send();
    }
  }

  @Test
  void onePaymentIsReportedForTwoOrdersAtTheSameMoment() {
    for (int i = 0; i < 20; i++) {
      List<OrderId> both = List.of(placed(), placed());
      String reference = "c" + i;
      List<Outcome<Order>> outcomes =
          both.parallelStream()
              .map(each -> shop.orders().reportPayment(each, reference, Money.of(PRICE)))
              .toList();
      assertThat(outcomes).filteredOn(Outcome::isAccepted).hasSize(1);
      assertThat(outcomes).contains(Outcome.rejected(new KeyReused(reference)));
      assertThat(due()).isEmpty();
    }
  }

  @Test
  void aRefundIsReportedBeforeItIsDone() {
    pay("c", PRICE);
    refund(300);
    Repayment sent = owed().get(0);
    returned("r1", 300);
    shop.repayments().done(sent.id()).orElseThrow();
    assertThat(cancel().status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(due()).containsExactly("c 700");
  }

  @Test
  void aRefundFailsAfterDays() {
    pay("c", PRICE);
    refund(300);
    Repayment sent = owed().get(0);
    send();
    failed("r1", 300);
    failed("r1", 300);
    returned("r1", 300);
    assertThat(due()).containsExactly("c 300");
    assertThat(owed().get(0).key()).hasSize(36).isNotEqualTo(sent.key());
    assertThat(shop.repayments().of(order)).extracting(Repayment::failedAt).contains(START);
  }

  @Test
  void aDisputeIsWonAfterTheOrderWasCancelled() {
    pay("c", PRICE);
    Order disputed = returned("d1", PRICE);
    assertThat(disputed.toPay()).isEqualTo(Money.of(PRICE));
    assertThat(disputed.awaitsShipping()).isFalse();
    cancel();
    assertThat(due()).isEmpty();
    failed("d1", PRICE);
    assertThat(due()).containsExactly("c 1000");
  }

  @Test
  void aRejectedPaymentIsDisputedAfterItHasGoneBack() {
    assertThat(shop.orders().confirmPayment(order, "c", Money.of(600)).isAccepted()).isFalse();
    pay("right", PRICE);
    returned("r1", 600);
    assertThat(returned("d1", 600).toPay()).isEqualTo(Money.of(600));
    assertThat(shop.audit().drifts()).isEmpty();
    cancel();
    assertThat(due()).containsExactly("right 400");
    failed("d1", 600);
    assertThat(due()).containsExactly("right 400", "right 600");
  }

  @Test
  void moneyIsReturnedByHandAndThenRefunded() {
    pay("c", PRICE);
    returned("r1", 100);
    refund(100);
    assertThat(due()).isEmpty();
    cancel();
    assertThat(due()).containsExactly("c 900");
  }

  @Test
  void aPartOfWhatIsDueIsReturnedByHand() {
    pay("c", PRICE);
    cancel();
    String key = owed().get(0).key();
    returned("r1", 400);
    assertThat(due()).containsExactly("c 600");
    assertThat(owed().get(0).key()).isNotEqualTo(key);
  }

  /** The oldest may be on its way: under a new key, it would be sent twice. */
  @Test
  void aReturnByHandWithdrawsTheNewestRepayment() {
    pay("c", PRICE);
    refund(600);
    Repayment underWay = owed().get(0);
    cancel();
    returned("r1", 100);
    assertThat(due()).containsExactly("c 600", "c 300");
    assertThat(owed().get(0)).isEqualTo(underWay);
  }

  @Test
  void allThatIsDueIsReturnedByHandAtOnce() {
    pay("c", PRICE);
    refund(40);
    cancel();
    assertThat(due()).containsExactly("c 40", "c 960");
    returned("r1", PRICE);
    assertThat(due()).isEmpty();
  }

  @Test
  void theBalancePaysAnOrderThatHasSomeMoney() {
    pay("a", 600);
    shop.orders().pay(order).orElseThrow();
    assertThat(due()).containsExactly("a 600");
    assertThat(balance(ada)).isEqualTo(4_000);
    cancel();
    assertThat(due()).containsExactly("a 600");
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void aReversedDebitIsPaidAgain() {
    pay("c", PRICE);
    assertThat(returned("r1", PRICE).toPay()).isEqualTo(Money.of(PRICE));
    assertThat(pay("transfer", PRICE).toPay()).isEqualTo(Money.ZERO);
    assertThat(due()).isEmpty();
    cancel();
    assertThat(due()).containsExactly("transfer 1000");
  }

  @Test
  void aClerkCorrectsAnAmount() {
    pay("c", PRICE);
    assertThat(returned("correction", 900).toPay()).isEqualTo(Money.of(900));
    cancel();
    assertThat(due()).containsExactly("c 100");
  }

  @Test
  void repaymentsAreSwitchedOnInARunningShop() {
    try (OrderingEngine before = open(false)) {
      before.orders().confirmPayment(order, "c").orElseThrow();
      before.orders().refund(order, Money.of(300)).orElseThrow();
      assertThat(before.orders().confirmPayment(order, "d", Money.of(PRICE)).isAccepted())
          .isFalse();
      assertThatThrownBy(() -> before.orders().reportPayment(order, "e", Money.of(1)))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("repayments(true)");
    }
    pay("d", PRICE);
    returned("r1", 300);
    assertThat(due()).isEmpty();
    cancel();
    assertThat(due()).containsExactly("c 700");
  }

  @Test
  void moneyIsReturnedByHandWhileARefundIsUnderWay() {
    pay("c", PRICE);
    refund(300);
    returned("r1", 100);
    assertThat(due()).containsExactly("c 300");
    refund(100);
    assertThat(due()).containsExactly("c 300");
    send();
    cancel();
    assertThat(due()).containsExactly("c 600");
  }

  @Test
  void tooMuchTooLateAndTwiceGoesBack() {
    pay("c", 1_200);
    assertThat(due()).containsExactly("c 200");
    send();
    pay("again", PRICE);
    assertThat(due()).containsExactly("again 1000");
    send();
    cancel();
    send();
    assertThat(pay("late", 50).status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(pay("late", 80).toPay()).isEqualTo(Money.ZERO);
    assertThat(due()).containsExactly("late 50", "late 30");
  }

  /** The card is asked for nothing, so it owes nothing. */
  @Test
  void anOrderThatPointsHavePaidOwesACardNothing() {
    Order paid = shop.orders().checkout(cart(ada, shoes, 1)).orElseThrow();
    assertThat(shop.orders().confirmPayment(paid.id(), "c").isAccepted()).isFalse();
    assertThat(due()).isEmpty();
  }

  @Test
  void whatIsUnknownIsRejected() {
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(
        () -> shop.orders().reportPayment(unknown, "c", Money.of(1)), new OrderNotFound(unknown));
    assertRejected(
        () -> shop.repayments().returned("c", "r1", Money.of(1)), new PaymentNotFound("c"));
    assertRejected(
        () -> shop.repayments().failed("c", "r1", Money.of(1)), new PaymentNotFound("c"));
  }

  /** Whatever is refunded, in whatever steps, adds up to what came from each side. */
  @Test
  void refundsGoBackInProportionIfTheShopPromisesThat() {
    shop.close();
    shop =
        OrderingEngine.builder()
            .store(store)
            .clock(clock)
            .events(true)
            .repayments(true)
            .sharedRefunds(true)
            .build();
    Checkout cart = cart(ada, shoes, 1).fromBalance(Money.of(300));
    order = shop.orders().place(cart).orElseThrow().id();
    pay("c", 700);
    refund(100);
    assertThat(due()).containsExactly("c 70");
    assertThat(balance(ada)).isEqualTo(4_730);
    refund(1);
    refund(1);
    assertThat(due()).containsExactly("c 70", "c 1");
    assertThat(balance(ada)).isEqualTo(4_731);
    cancel();
    assertThat(due()).containsExactly("c 70", "c 1", "c 629");
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  /** Two shops may have one account with a provider, or one shop a restored database. */
  @Test
  void noOtherShopHasTheSameKeys() {
    Set<String> keys = new HashSet<>();
    for (int i = 0; i < 3; i++) {
      order = placed();
      pay("c" + i, PRICE + 1);
      shop.close();
      shop = open(true);
    }
    owed().forEach(due -> keys.add(due.key().substring(0, 18)));
    assertThat(keys).as("the parts that say which engine has made the key").hasSize(3);
  }

  @Test
  void manyReportsOfOneMovementAtTheSameMomentCountOnce() {
    pay("c", PRICE);
    IntStream.range(0, 20).parallel().forEach(i -> returned("r1", 300));
    assertThat(shop.orders().find(order).orElseThrow().toPay()).isEqualTo(Money.of(300));
    IntStream.range(0, 20).parallel().forEach(i -> failed("r1", 300));
    assertThat(shop.orders().find(order).orElseThrow().toPay()).isEqualTo(Money.ZERO);
    assertThat(due()).isEmpty();
  }
}
