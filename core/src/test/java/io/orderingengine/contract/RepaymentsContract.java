package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentNotFound;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Money that goes back outside the engine: refunds that fail, disputes, and returns by hand. */
public abstract class RepaymentsContract extends CardShopContract {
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
    Repayment underWay = owed().get(0);
    returned("r1", 100);
    assertThat(due()).containsExactly("c 200");
    assertThat(shop.repayments().done(underWay.id()).orElseThrow().status())
        .isEqualTo(RepaymentStatus.DONE);
    assertThat(due()).isEmpty();
    refund(100);
    assertThat(due()).isEmpty();
    cancel();
    assertThat(due()).containsExactly("c 600");
  }

  @Test
  void disputeThatIsWonInPartLeavesTheRestDue() {
    pay("c", PRICE);
    refund(300);
    send();
    returned("dp", 1_000);
    assertThat(failed("dp", 300).toPay()).isEqualTo(Money.of(700));
    assertThat(failed("dp", 300).toPay()).isEqualTo(Money.of(700));
    assertThat(returned("dp", 1_000).awaitsShipping()).isFalse();
  }

  @Test
  void disputeIsOneEventInBothKindsOfCall() {
    pay("c", PRICE);
    failed("dp", 300);
    assertThat(returned("dp", 1_000).toPay()).isEqualTo(Money.of(700));
    for (PaymentEvent event :
        List.of(
            PaymentEvent.reversed("c", "dp", Money.of(1_000)),
            PaymentEvent.reinstated("c", "dp", Money.of(300)))) {
      assertThat(shop.payments().record(order, event).orElseThrow().toPay())
          .isEqualTo(Money.of(700));
    }
  }

  /** The second refund comes from a process whose clock is behind, and whose ids are lower. */
  @Test
  void reportOfALostResponseMatchesTheRefundThatWasSent() {
    pay("c", PRICE);
    refund(300);
    Repayment sent = owed().get(0);
    clock.advance(Duration.ofSeconds(-2));
    engine.orders().refund(order, Money.of(300)).orElseThrow();
    returned("r1", 300);
    assertThat(owed()).singleElement().extracting(Repayment::key).isNotEqualTo(sent.key());
  }

  @Test
  void statusTellsWhetherMoneyWentBack() {
    pay("c", PRICE);
    refund(300);
    returned("r1", 300);
    failed("r1", 300);
    returned("dp", 1_000);
    assertThat(shop.repayments().of(order))
        .extracting(Repayment::status)
        .containsExactly(RepaymentStatus.FAILED, RepaymentStatus.WITHDRAWN, RepaymentStatus.DONE);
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
