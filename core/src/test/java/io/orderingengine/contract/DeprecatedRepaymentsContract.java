package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentNotFound;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentNotFound;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the deprecated {@code Repayments} API together with {@code reportPayment} and {@code
 * confirmPayment}.
 */
abstract class DeprecatedRepaymentsContract extends DeprecatedRepaymentsContractBase {

  @Test
  void refundIsCountedOnceIfWebhookArrivesBeforeRepaymentIsMarkedDone() {
    pay("c", PRICE);
    refund(300);
    Repayment sent = owed().get(0);
    returned("r1", 300);
    shop.repayments().done(sent.id()).orElseThrow();
    assertThat(cancel().status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(due()).containsExactly("c 700");
  }

  @Test
  void failedRefundBecomesDueAgainWithNewKey() {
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
  void chargebackOfAlreadyRefundedPaymentCreatesAmountDue() {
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
  void repaymentIsReducedAndGetsNewKeyAfterPartialManualRefund() {
    pay("c", PRICE);
    cancel();
    String key = owed().get(0).key();
    returned("r1", 400);
    assertThat(due()).containsExactly("c 600");
    assertThat(owed().get(0).key()).isNotEqualTo(key);
  }

  @Test
  void trackingCanBeEnabledInShopWithExistingPayments() {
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
  void laterRepaymentsAreReducedWhenManualRefundOverlapsSentRefund() {
    pay("c", PRICE);
    refund(300);
    Repayment inFlight = owed().get(0);
    returned("r1", 100);
    assertThat(due()).containsExactly("c 200");
    assertThat(shop.repayments().done(inFlight.id()).orElseThrow().status())
        .isEqualTo(RepaymentStatus.DONE);
    assertThat(due()).isEmpty();
    refund(100);
    assertThat(due()).isEmpty();
    cancel();
    assertThat(due()).containsExactly("c 600");
  }

  @Test
  void remainderStaysDueWhenDisputeIsPartlyWon() {
    pay("c", PRICE);
    refund(300);
    send();
    returned("dp", 1_000);
    assertThat(failed("dp", 300).toPay()).isEqualTo(Money.of(700));
    assertThat(failed("dp", 300).toPay()).isEqualTo(Money.of(700));
    assertThat(returned("dp", 1_000).awaitsShipping()).isFalse();
  }

  @Test
  void disputeIsCountedOnceWhenRecordedThroughOldAndNewApi() {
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

  /**
   * The second refund is created by a process with a slower clock and lower ids, so it sorts before
   * the first refund. The webhook must still be matched to the first refund.
   */
  @Test
  void webhookIsMatchedToSentRefundWhenResponseIsLost() {
    pay("c", PRICE);
    refund(300);
    Repayment sent = owed().get(0);
    clock.advance(Duration.ofSeconds(-2));
    engine.orders().refund(order, Money.of(300)).orElseThrow();
    returned("r1", 300);
    assertThat(owed()).singleElement().extracting(Repayment::key).isNotEqualTo(sent.key());
  }

  @Test
  void repaymentStatusDistinguishesFailedWithdrawnAndDone() {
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
  void unknownOrderOrPaymentIsRejected() {
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(
        () -> shop.orders().reportPayment(unknown, "c", Money.of(1)), new OrderNotFound(unknown));
    assertRejected(
        () -> shop.repayments().returned("c", "r1", Money.of(1)), new PaymentNotFound("c"));
    assertRejected(
        () -> shop.repayments().failed("c", "r1", Money.of(1)), new PaymentNotFound("c"));
  }

  @Test
  void concurrentDuplicateWebhooksAreCountedOnce() {
    pay("c", PRICE);
    IntStream.range(0, 20).parallel().forEach(i -> returned("r1", 300));
    assertThat(shop.orders().find(order).orElseThrow().toPay()).isEqualTo(Money.of(300));
    IntStream.range(0, 20).parallel().forEach(i -> failed("r1", 300));
    assertThat(shop.orders().find(order).orElseThrow().toPay()).isEqualTo(Money.ZERO);
    assertThat(due()).isEmpty();
  }

  @Test
  void paymentIsFullyKeptOrFullyRefundedWhenConfirmationsRace() {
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

  /**
   * The whole order was paid from the balance. A confirmation without an amount therefore counts as
   * a payment of zero, which needs no refund.
   */
  @Test
  void confirmationCreatesNoRepaymentIfOrderWasPaidFromBalance() {
    Order paid = shop.orders().checkout(cart(ada, shoes, 1)).orElseThrow();
    assertThat(shop.orders().confirmPayment(paid.id(), "c").isAccepted()).isFalse();
    assertThat(due()).isEmpty();
  }

  @Test
  void onlyOneOrderIsPaidWhenTwoOrdersRaceForSamePaymentReference() {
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

  private List<String> reasons() {
    return owed().stream()
        .map(due -> due.reason() + " " + due.reference() + " " + due.amount())
        .toList();
  }

  @Test
  void eachRepaymentIsListedOnceUntilMarkedDone() {
    shop.orders().confirmPayment(order, "c", Money.of(PRICE)).orElseThrow();
    shop.orders().refund(order, Money.of(412), "sorry").orElseThrow();
    shop.orders().refund(order, Money.of(412), "sorry").orElseThrow();
    shop.orders().cancel(order, "cancel").orElseThrow();
    shop.orders().cancel(order, "cancel").orElseThrow();
    for (int i = 0; i < 2; i++) {
      assertThat(shop.orders().confirmPayment(order, "twice").rejection())
          .contains(new NotPayable(order, OrderStatus.CANCELLED, Money.of(PRICE)));
    }
    assertThat(reasons())
        .containsExactly("REFUND c 412", "CANCELLATION c 588", "UNUSABLE_PAYMENT twice 1000");
    shop.close();
    reopen();
    shop = open(true);
    List<Repayment> due = shop.repayments().due(PageRequest.oldestFirst(100)).items();
    Repayment first = due.get(0);
    Repayment done = shop.repayments().done(first.id()).orElseThrow();
    assertThat(done.doneAt()).isEqualTo(START);
    clock.advance(Duration.ofSeconds(1));
    assertThat(shop.repayments().done(first.id()).orElseThrow()).isEqualTo(done);
    assertThat(shop.repayments().due(PageRequest.oldestFirst(100)).items())
        .isEqualTo(due.subList(1, 3));
    assertThat(shop.repayments().of(order)).hasSize(3).first().isEqualTo(done);
    assertThat(shop.repayments().findByReference("twice")).containsExactly(due.get(2));
    assertThat(shop.repayments().done(Long.MAX_VALUE).rejection())
        .contains(new RepaymentNotFound(Long.MAX_VALUE));
    assertThat(first.reason()).isEqualTo(RepaymentReason.REFUND);
  }

  @Test
  void paymentCannotBeUsedAfterItIsQueuedForRefund() {
    assertThat(shop.orders().confirmPayment(order, "c", Money.of(1)).rejection())
        .contains(new WrongPaymentAmount(order, Money.of(PRICE), Money.of(1)));
    assertThat(shop.orders().confirmPayment(order, "c", Money.of(PRICE)).rejection())
        .as("names what was reported first")
        .contains(new WrongPaymentAmount(order, Money.of(PRICE), Money.of(1)));
    assertThat(reasons())
        .as("all that came under the reference")
        .containsExactly("UNUSABLE_PAYMENT c 1", "UNUSABLE_PAYMENT c 999");
    assertThat(shop.orders().confirmPayment(order, "other", Money.of(PRICE)).isAccepted()).isTrue();
  }

  @Test
  void noRepaymentsAreCreatedWithoutTracking() {
    try (OrderingEngine off = open(false)) {
      off.orders().confirmPayment(order, "c").orElseThrow();
      assertThat(off.orders().cancel(order).orElseThrow().toReturn()).isEqualTo(Money.of(PRICE));
      assertThat(off.orders().confirmPayment(order, "late").rejection())
          .contains(new NotPayable(order, OrderStatus.CANCELLED, Money.of(PRICE)));
    }
    assertThat(reasons()).isEmpty();
    assertThatThrownBy(engine::repayments).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void amountToReturnExcludesThePartRefundedToBalance() {
    order = shop.orders().place(cart(ada, shoes, 1).fromBalance(Money.of(300))).orElseThrow().id();
    assertThat(shop.orders().confirmPayment(order, "wrong", Money.of(PRICE)).rejection())
        .contains(new WrongPaymentAmount(order, Money.of(700), Money.of(PRICE)));
    shop.orders().confirmPayment(order, "c", Money.of(700)).orElseThrow();
    assertThat(shop.orders().refund(order, Money.of(800)).orElseThrow().toReturn())
        .isEqualTo(Money.of(700));
    assertThat(cancel().toReturn()).isEqualTo(Money.ZERO);
    assertThat(reasons()).containsExactly("UNUSABLE_PAYMENT wrong 1000", "REFUND c 700");
  }

  @Test
  void repaymentCannotBeClaimedAgainUntilFirstClaimExpires() {
    pay("c", 1_200);
    var interleaving = new InterleavingStore(store);
    try (OrderingEngine slow =
        OrderingEngine.builder()
            .store(interleaving)
            .clock(clock)
            .events(true)
            .repayments(true)
            .build()) {
      long id = shop.repayments().next("c").orElseThrow().id();
      Duration minute = Duration.ofMinutes(1);
      interleaving.beforeNextCommit(() -> assertThat(shop.repayments().claim(id, minute)).isTrue());
      assertThat(slow.repayments().claim(id, minute)).as("at the same moment").isFalse();
      clock.advance(minute);
      assertThat(slow.repayments().claim(id, minute)).as("after its time").isTrue();
      slow.repayments().done(id).orElseThrow();
      clock.advance(minute);
      assertThat(shop.repayments().claim(id, minute)).as("after it is done").isFalse();
    }
  }
}
