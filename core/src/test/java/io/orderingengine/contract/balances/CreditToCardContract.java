package io.orderingengine.contract.balances;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that store credit can go back to the card. Ada has 500 of credit for one of two mugs. */
abstract class CreditToCardContract extends AbstractInvoiceContract {
  private static final Money CREDIT = Money.of(500);

  @BeforeEach
  void returnOneMugForCredit() {
    received("c", 1_000);
    engine.balances().withdraw(ada, Money.of(5_000)).orElseThrow();
    var one = List.of(ReturnedItem.toStock(mug, 1));
    engine
        .orders()
        .asStoreCredit()
        .grantRefund(order, NewRefund.empty().items(one), newKey())
        .orElseThrow();
  }

  private Outcome<Order> toCard(String key) {
    return engine.payments().refundStoreCredit(order, key);
  }

  private Outcome<Order> toCard(long most, String key) {
    return engine.payments().refundStoreCredit(order, Money.of(most), key);
  }

  private OrderAccount account() {
    return engine.orders().account(order).orElseThrow();
  }

  private void refundInDashboard(long amount) {
    record(PaymentEvent.refunded("c", "dashboard", Money.of(amount)));
  }

  @Tag("storage")
  @Test
  void creditGoesToTheCardOnceAndChangesNoEarlierDay() {
    var notes = engine.orders().details(order).orElseThrow().creditNotes();
    Totals firstDay = totals();
    clock.advance(Duration.ofDays(1));

    engine.payments().withReason("asked").refundStoreCredit(order, "k").orElseThrow();
    assertThat(toCard("k").wasReplayed()).isTrue();
    assertThat(toCard("other").orElseThrow()).isEqualTo(current());
    sendRefunds();

    assertThat(provider.refunds()).containsExactly("c 500");
    assertThat(balance(ada)).isZero();
    assertThat(engine.orders().details(order).orElseThrow().creditNotes()).isEqualTo(notes);
    assertThat(totals()).isEqualTo(firstDay);
    assertThat(totalsOfDay(1).refunds()).isEqualTo(new Amounts(Money.of(-500), CREDIT));
    assertThat(List.of(account().refunds(), account().storeCredit()))
        .containsExactly(CREDIT, Money.ZERO);
    assertThat(engine.orders().history(order))
        .map(step -> step.type() + " " + step.reason())
        .endsWith("STORE_CREDIT null", "STORE_CREDIT_WITHDRAWN asked", "REFUND_SENT null");
    BalanceEntry entry = engine.balances().history(ada, PAGE).items().get(3);
    assertThat(List.of(entry.type(), entry.orderId()))
        .containsExactly(BalanceEntryType.WITHDRAWAL, order);
    assertThat(takeBackOne().alreadyReturned()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  @Test
  void earlierDashboardRefundIsNotSentAgain() {
    refundInDashboard(300);
    toCard("k").orElseThrow();
    assertThat(pendingRefunds()).containsExactly("c 200");
    assertThat(account().refunds()).isEqualTo(CREDIT);
    assertThat(takeBackOne().alreadyReturned()).isEqualTo(Money.ZERO);
  }

  @Test
  void laterDashboardRefundReplacesThePendingRefund() {
    toCard("k").orElseThrow();
    refundInDashboard(500);
    assertThat(pending()).isEmpty();
    assertThat(account().refunds()).isEqualTo(CREDIT);
  }

  @Test
  void collectedCreditIsNotTakenTwice() {
    refundInDashboard(1_000);
    engine.payments().collect(order, "collect").orElseThrow();
    OrderAccount before = account();

    toCard("k").orElseThrow();
    assertThat(balance(ada)).isZero();
    assertThat(pending()).isEmpty();
    assertThat(List.of(account().refunds(), account().recovered(), account().amountDue()))
        .containsExactly(before.refunds(), Money.ZERO, Money.ZERO);
  }

  @Test
  void chargebackUsesTheCreditUp() {
    reversed("dp", 1_000);
    assertThat(toCard("k").orElseThrow().toPay()).isEqualTo(Money.of(500));
    assertThat(pending()).isEmpty();
    reinstated("dp", 1_000);
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  @Test
  void refundThatFailsCanBecomeCreditAndGoToTheCardAgain() {
    toCard("first").orElseThrow();
    sendRefunds();
    record(PaymentEvent.refundFailed("c", provider.refunds(order).get(0).id(), CREDIT));
    engine.payments().settleAsStoreCredit(pending().get(0).id(), "settle").orElseThrow();
    assertThat(balance(ada)).isEqualTo(500);

    toCard("second").orElseThrow();
    assertThat(sendRefunds()).isOne();
    assertThat(provider.requests()).map(request -> request.key()).doesNotHaveDuplicates();
    assertThat(balance(ada)).isZero();
    assertThat(totals().refunds()).isEqualTo(new Amounts(Money.ZERO, CREDIT));
  }

  @Test
  void creditOfEachPaymentGoesToThatPayment() {
    received("duplicate", 700);
    engine.payments().settleAsStoreCredit(pending().get(0).id(), "settle").orElseThrow();
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(100)).orElseThrow();

    toCard("k").orElseThrow();
    assertThat(pendingRefunds()).containsExactlyInAnyOrder("c 500", "c 100", "duplicate 700");
    assertThat(totals().refunds()).isEqualTo(new Amounts(Money.ZERO, Money.of(600)));
  }

  @Test
  void spentCreditIsRejectedUntilItsOrderIsCancelled() {
    OrderId next = place(200);
    assertRejected(() -> toCard("k"), new InsufficientBalance(ada, CREDIT, Money.of(300)));
    engine.orders().cancel(next).orElseThrow();
    toCard("k").orElseThrow();
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  @Tag("storage")
  @Test
  void creditIsEitherSpentOrRefunded() {
    Checkout cart = cart(ada, mug, 1);
    List<Order> purchases = new ArrayList<>();
    try (OrderingEngine slow =
        overtakenBy(() -> purchases.add(engine.orders().checkout(cart).orElseThrow()))) {
      assertThat(slow.payments().refundStoreCredit(order, "k").rejection())
          .containsInstanceOf(InsufficientBalance.class);
    }
    assertThat(pending()).isEmpty();
    engine.orders().cancel(purchases.get(0).id()).orElseThrow();

    try (OrderingEngine slow = overtakenBy(() -> toCard("k").orElseThrow())) {
      assertThat(slow.orders().checkout(cart).rejection())
          .containsInstanceOf(InsufficientBalance.class);
    }
    assertThat(balance(ada)).isZero();
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  @Tag("storage")
  @Test
  void unspentPartGoesToTheCardAndALaterReturnIsRefundedInFull() {
    place(200);
    Totals firstDay = totals();
    clock.advance(Duration.ofDays(1));
    assertRejected(
        () -> toCard(301, "k"), new InsufficientBalance(ada, Money.of(301), Money.of(300)));

    toCard(300, "k").orElseThrow();

    assertThat(toCard(300, "k").wasReplayed()).isTrue();
    assertThat(toCard(299, "k").rejection()).containsInstanceOf(KeyReused.class);
    assertThat(balance(ada)).isZero();
    assertThat(account().storeCredit()).isEqualTo(Money.of(200));
    assertThat(totals()).isEqualTo(firstDay);
    assertThat(totalsOfDay(1).refunds()).isEqualTo(new Amounts(Money.of(-300), Money.of(300)));
    assertThat(takeBackOne().alreadyReturned()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).containsExactly("c 300", "c 500");
  }

  @Test
  void partsSpanSeveralCreditsAndEndWithTheLast() {
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(100)).orElseThrow();
    engine.balances().topUp(ada, Money.of(1_000)).orElseThrow();

    toCard(530, "first").orElseThrow();
    toCard(999, "second").orElseThrow();

    assertThat(pendingRefunds()).containsExactlyInAnyOrder("c 500", "c 30", "c 70");
    assertThat(balance(ada)).isEqualTo(1_000);
  }

  /** The purchase leaves 299, and the kept credit must not hide the missing unit. */
  @Tag("storage")
  @Test
  void partIsEitherSpentOrRefunded() {
    List<OrderId> purchases = new ArrayList<>();
    try (OrderingEngine slow = overtakenBy(() -> purchases.add(place(201)))) {
      assertThat(slow.payments().refundStoreCredit(order, Money.of(300), "k").rejection())
          .contains(new InsufficientBalance(ada, Money.of(300), Money.of(299)));
    }
    engine.orders().cancel(purchases.get(0)).orElseThrow();

    try (OrderingEngine slow = overtakenBy(() -> toCard(1, "k").orElseThrow())) {
      assertThat(slow.orders().checkout(cart(ada, mug, 1)).rejection())
          .containsInstanceOf(InsufficientBalance.class);
    }
    assertThat(balance(ada)).isEqualTo(499);
    assertThat(pendingRefunds()).containsExactly("c 1");
  }

  @Test
  void creditForAReturnDuringAWonDisputeCountsUnderTheBalance() {
    reversed("dp", 500);
    takeBackOne();
    reinstated("dp", 500);
    assertSettledRefundCountsUnderTheBalance();
  }

  @Test
  void creditAfterAFailedDashboardRefundCountsUnderTheBalanceDespiteAnEarlierDuplicate() {
    received("duplicate", 700);
    sendRefunds();
    refundInDashboard(500);
    takeBackOne();
    record(PaymentEvent.refundFailed("c", "dashboard", CREDIT));
    assertSettledRefundCountsUnderTheBalance();
  }

  private void assertSettledRefundCountsUnderTheBalance() {
    assertThat(pending().get(0).reason()).isEqualTo(RepaymentReason.REFUND);
    engine.payments().settleAsStoreCredit(pending().get(0).id(), "settle").orElseThrow();
    assertThat(totals().revenue()).isEqualTo(new Amounts(Money.of(-1_000), Money.of(1_000)));
  }

  @Tag("storage")
  @Test
  void statementHasOneLineForEachRefundOfCredit() {
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(200)).orElseThrow();
    toCard(100, "part of one credit").orElseThrow();
    toCard(550, "two credits").orElseThrow();
    engine.payments().settleAsStoreCredit(pending().get(0).id(), "settle").orElseThrow();
    List<String> expected =
        List.of(
            "5000: 5000", "-5000: 0", "500: 500", "200: 700", "-100: 600", "-550: 50", "100: 150");

    for (int size = 1; size <= 3; size++) {
      assertThat(lines(PageRequest.oldestFirst(size))).isEqualTo(expected);
      List<String> newestFirst = new ArrayList<>(lines(PageRequest.newestFirst(size)));
      Collections.reverse(newestFirst);
      assertThat(newestFirst).isEqualTo(expected);
    }
    assertThat(engine.balances().statement(ada, PageRequest.newestFirst(4)).items()).hasSize(4);
  }

  private List<String> lines(PageRequest first) {
    return Page.stream(first, page -> engine.balances().statement(ada, page))
        .map(line -> line.entry().amount() + ": " + line.balanceAfter())
        .toList();
  }
}
