package io.orderingengine.contract.debts;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.NotCollectable;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that every amount due is listed, and ends when it is collected or written off. */
abstract class CollectionContract extends AbstractInvoiceContract {
  private static final Duration DAY = Duration.ofDays(1);

  private Payments payments() {
    return engine.payments();
  }

  private Order collect(long amount) {
    return payments().collect(order, Money.of(amount), "collect " + amountDue()).orElseThrow();
  }

  private Order refundedInDashboard(long amount) {
    return record(PaymentEvent.refunded("c", "dashboard", Money.of(amount)));
  }

  private void cancelAsCredit() {
    engine.orders().asStoreCredit().cancel(order).orElseThrow();
  }

  private void returnAsCredit(long units) {
    engine.orders().ship(order).orElseThrow();
    var returned = List.of(ReturnedItem.toStock(mug, units));
    engine
        .orders()
        .asStoreCredit()
        .grantRefund(order, NewRefund.empty().items(returned), newKey())
        .orElseThrow();
  }

  private List<OrderId> listed() {
    List<OrderId> listed = ids(engine.reports().reversedOrders(PAGE));
    assertThat(engine.reports().openWork().reversedOrders()).isEqualTo(listed.size());
    return listed;
  }

  private OrderAccount account() {
    return engine.orders().account(order).orElseThrow();
  }

  private String books() {
    OrderAccount account = account();
    assertThat(history()).doesNotContain(OrderHistoryType.UNEXPLAINED);
    return "sales %s, refunds %s, recovered %s, net %s"
        .formatted(account.sales(), account.refunds(), account.recovered(), account.revenue());
  }

  @Tag("storage")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void instalmentThatWasRefundedTwiceIsOpenWork(boolean isCollected) {
    received("c", 500);
    cancelAsCredit();
    refundedInDashboard(500);
    assertThat(listed()).containsExactly(order);

    (isCollected ? payments().collect(order, "k") : payments().writeOff(order)).orElseThrow();
    assertThat(listed()).isEmpty();
    assertThat(account().outstanding()).isEqualTo(Money.ZERO);
    assertThat(balance(ada)).isEqualTo(isCollected ? 5_000 : 5_500);
    assertThat(books())
        .isEqualTo(
            isCollected
                ? "sales 0, refunds 0, recovered 0, net 0"
                : "sales 0, refunds 500, recovered 0, net -500");
  }

  @Test
  void writtenOffAmountOfAnUnpaidOrderCanStillBeCollected() {
    received("c", 500);
    cancelAsCredit();
    refundedInDashboard(500);
    payments().writeOff(order).orElseThrow();
    collect(200);
    assertThat(account().writtenOff()).isEqualTo(Money.of(300));
    assertThat(listed()).isEmpty();
    collect(300);
    assertThat(history()).contains(OrderHistoryType.WRITTEN_OFF);
    assertThat(totals().orders()).isZero();
    assertThat(totals().revenue().total()).isEqualTo(Money.ZERO);
  }

  @Test
  void chargebackOfACancelledOrderIsCollectedButNotPaid() {
    received("c", 1_000);
    cancelAsCredit();
    reversed("dp", 1_000);
    var cancelled = new NotPayable(order, OrderStatus.CANCELLED);
    assertRejected(() -> engine.orders().pay(order), cancelled);
    assertRejected(() -> engine.orders().payFromBalance(order, Money.of(1_000)), cancelled);

    assertThat(payments().collect(order, "k").orElseThrow().toPay()).isEqualTo(Money.ZERO);
    assertThat(payments().collect(order, "k").wasReplayed()).isTrue();
    assertThat(balance(ada)).isEqualTo(5_000);
    assertThat(books()).isEqualTo("sales 1000, refunds 1000, recovered 1000, net 0");

    reinstated("dp", 1_000);
    assertThat(balance(ada)).isEqualTo(6_000);
    assertThat(pending()).isEmpty();
    assertThat(books()).isEqualTo("sales 1000, refunds 1000, recovered 0, net 0");
  }

  @Test
  void partIsCollectedAndTheRestStaysDue() {
    received("c", 1_000);
    returnAsCredit(2);
    engine.balances().withdraw(ada, Money.of(5_400), "spent").orElseThrow();
    reversed("dp", 1_000);
    assertRejected(
        () -> payments().collect(order, "k"),
        new InsufficientBalance(ada, Money.of(1_000), Money.of(600)));

    assertThat(collect(600).toPay()).isEqualTo(Money.of(400));
    assertThat(balance(ada)).isZero();
    assertThat(current().state()).isEqualTo(OrderState.PAYMENT_REVERSED);
    assertThat(listed()).containsExactly(order);
    assertRejected(
        () -> payments().collect(order, Money.of(401), "k"),
        new NotCollectable(order, Money.of(400)));
    assertRejected(
        () -> payments().collect(order, Money.of(1), "collect 1000"),
        new KeyReused("collect 1000"));
    assertBadArgument(() -> payments().collect(order, Money.ZERO, "k"), "amount", "0");
  }

  @Tag("storage")
  @Test
  void creditThatWasAlsoRefundedToTheCardIsDueAndClosedDaysStay() {
    received("c", 1_000);
    returnAsCredit(2);
    assertThat(refundedInDashboard(1_000).toPay()).isEqualTo(Money.of(1_000));
    assertThat(current().state()).isEqualTo(OrderState.REFUNDED);
    assertThat(listed()).containsExactly(order);
    assertRejected(() -> engine.orders().pay(order), new NotPayable(order, OrderStatus.PAID));
    Totals firstDay = totals();

    clock.advance(DAY);
    collect(1_000);
    assertThat(books()).isEqualTo("sales 1000, refunds 1000, recovered 0, net 0");
    assertThat(totals()).isEqualTo(firstDay);
    assertThat(totalsOfDay(1).refunds()).isEqualTo(new Amounts(Money.of(-1_000), Money.ZERO));
    assertThat(listed()).isEmpty();
    assertRejected(() -> payments().collect(order, "k"), new NotCollectable(order, Money.ZERO));

    clock.advance(DAY);
    record(PaymentEvent.refundFailed("c", "dashboard", Money.of(1_000)));
    assertThat(balance(ada)).isEqualTo(6_000);
    assertThat(books()).isEqualTo("sales 1000, refunds 1000, recovered 0, net 0");
    assertThat(totalsOfDay(1).refunds()).isEqualTo(new Amounts(Money.of(-1_000), Money.ZERO));
  }

  @ParameterizedTest
  @CsvSource({"300, 0", "500, 0", "700, 200"})
  void dashboardRefundThatTheShopCouldHaveGrantedIsNoDebt(long refunded, long due) {
    received("c", 1_000);
    returnAsCredit(1);
    assertThat(refundedInDashboard(refunded).toPay()).isEqualTo(Money.of(due));
  }

  @Test
  void manualRefundThatTheProviderAlsoMadeIsDue() {
    received("c", 1_000);
    cancel();
    payments().recordManualRefund(pending().get(0).id()).orElseThrow();
    assertThat(refundedInDashboard(1_000).toPay()).isEqualTo(Money.of(1_000));
    assertThat(received("d", 1_000).toPay()).isEqualTo(Money.ZERO);
    assertThat(pending()).isEmpty();
  }

  /** Version 9 saw no amount due here, and marked the order as needing no work. */
  @Tag("storage")
  @Test
  void doubleRefundThatVersion9MarkedAsClosedIsListed() {
    received("c", 1_000);
    cancelAsCredit();
    refundedInDashboard(1_000);
    OrderRow row = Objects.requireNonNull(store.queries().find(Table.ORDERS, order.value()));
    OrderRow marked =
        Table.ORDERS.row(
            Table.ORDERS.columns().stream()
                .map(column -> column.name().equals("open_payments") ? 0L : column.get(row))
                .toArray());
    store.commit(Changes.builder().update(Table.ORDERS, row, marked).build());

    assertThat(listed()).containsExactly(order);
    assertThat(engine.audit().drifts()).isEmpty();
    collect(400);
    assertThat(listed()).containsExactly(order);
    payments().writeOff(order).orElseThrow();
    assertThat(listed()).isEmpty();
  }

  @Test
  void invoiceIsCollectedInParts() {
    accept(cart(ada, mug, 2).fromBalance(Money.of(100)));
    engine.orders().ship(order).orElseThrow();
    received("c", 300);
    assertThat(collect(200).toPay()).isEqualTo(Money.of(400));
    assertThat(invoices()).containsExactly(order);
    assertThat(collect(400).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(totals().sales()).isEqualTo(new Amounts(Money.of(700), Money.of(300)));
  }

  @Test
  void chargebackBeyondAnInvoicesInstalmentIsCollectedWithItsPrice() {
    accept(cart(ada, mug, 2));
    received("c", 300);
    reversed("dp", 350);
    assertThat(payments().collect(order, "k").orElseThrow().toPay()).isEqualTo(Money.ZERO);
    assertThat(balance(ada)).isEqualTo(3_950);
    assertThat(account().revenue()).isEqualTo(Money.of(1_000));
  }

  @Tag("storage")
  @Test
  void feeOfAnInvoiceWithoutUnitsIsListedAndCanBeWrittenOff() {
    accept(cart(ada, mug, 1).addFee(Money.of(90)));
    assertThat(invoices()).isEmpty();
    takeBackOne();
    assertThat(invoices()).containsExactly(order);
    payments().writeOff(order).orElseThrow();
    assertThat(invoices()).isEmpty();
    assertThat(account().writtenOff()).isEqualTo(Money.of(90));
  }

  @Tag("storage")
  @Test
  void overtakenCollectionDoesNotTakeTheAmountAgain() {
    received("c", 1_000);
    cancelAsCredit();
    reversed("dp", 1_000);
    try (OrderingEngine slow = overtakenBy(() -> collect(700))) {
      assertThat(slow.payments().collect(order, Money.of(700), "other").rejection())
          .contains(new NotCollectable(order, Money.of(300)));
    }
    assertThat(balance(ada)).isEqualTo(5_300);
  }
}
