package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Payments as providers and banks report them: in parts, twice, late, and in any order. */
public abstract class MoneyFromOutsideContract extends CardShopContract {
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
}
