package io.orderingengine.contract.debts;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.order.AlreadyAccepted;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.UserOrders;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how the amount due changes when items are returned before payment, or when the balance pays
 * part of an order.
 */
abstract class AmountDueContract extends AbstractLedgerContract {
  private void shipOnInvoice(long fromBalance) {
    order = place(fromBalance);
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
  }

  private Refund returnMugs(long mugs) {
    return engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, mugs)), newKey())
        .orElseThrow();
  }

  @Test
  void amountDueIsReducedWhenItemsAreReturnedBeforePayment() {
    shipOnInvoice(0);
    long stock = stock(mug);
    List<ReturnedItem> one = List.of(ReturnedItem.toStock(mug, 1));
    Refund refund =
        engine.orders().grantRefund(order, NewRefund.empty().items(one), "return").orElseThrow();
    assertThat(List.of(refund.amount(), refund.deducted(), refund.toBalance()))
        .extracting(Money::amount)
        .containsExactly(500L, 500L, 0L);
    assertThat(pendingRefunds()).isEmpty();
    assertThat(amountDue()).isEqualTo(500);
    assertThat(stock(mug)).isEqualTo(stock + 1);
    Order paid = received("c", 500);
    assertThat(paid.payment().status()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
    assertThat(
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(one), "return")
                .orElseThrow())
        .isEqualTo(refund);
    assertThat(pendingRefunds()).isEmpty();
    returnMugs(1);
    assertThat(pendingRefunds()).containsExactly("c 500");
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void balancePaysOnlyForUnreturnedUnits() {
    shipOnInvoice(100);
    returnMugs(1);
    assertThat(engine.orders().pay(order).orElseThrow().balanceAmount()).isEqualTo(Money.of(500));
    assertThat(balance(ada)).isEqualTo(4_500);
    assertThat(returnMugs(1).toBalance()).isEqualTo(Money.of(500));
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void orderBecomesPaidWhenReturnedValueExceedsAmountDue() {
    shipOnInvoice(600);
    Refund refund = returnMugs(1);
    assertThat(List.of(refund.deducted(), refund.toBalance()))
        .containsExactly(Money.of(400), Money.of(100));
    assertThat(current().status()).isEqualTo(OrderStatus.PAID);
    assertThat(balance(ada)).isEqualTo(4_500);
  }

  @Test
  void excessIsRefundedWhenItemsAreReturnedAfterPartialPayment() {
    shipOnInvoice(0);
    received("c", 700);
    Refund refund = returnMugs(1);
    assertThat(refund.deducted()).isEqualTo(Money.of(300));
    assertThat(refund.reference()).isEqualTo("c");
    assertThat(current().status()).isEqualTo(OrderStatus.PAID);
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  void returningRestOfUnpaidOrderRestoresStockAndBalance() {
    long stock = stock(mug);
    shipOnInvoice(300);
    returnMugs(1);
    engine.orders().returnUnpaid(order).orElseThrow();
    assertThat(List.of(stock(mug), balance(ada))).containsExactly(stock, 5_000L);
  }

  @Test
  void unpaidOrderIsNotRefundableBeforeItIsAccepted() {
    assertRejected(
        () -> engine.orders().refundGoodwill(order, Money.of(1)),
        new NotRefundable(order, OrderStatus.PLACED));
  }

  @Test
  void customerCannotReduceBalancePaymentAfterOrderIsAccepted() {
    shipOnInvoice(600);
    UserOrders own = engine.orders().forUser(ada);
    assertRejected(
        () -> own.payFromBalance(order, Money.ZERO), new AlreadyAccepted(order, Money.of(600)));
    assertThat(own.payFromBalance(order, Money.of(700)).orElseThrow().toPay())
        .isEqualTo(Money.of(300));
  }

  @Test
  void chargebackCanBePaidFromBalanceInOneCall() {
    order = place(200);
    received("c", 800);
    Money due = reversed("dp", 800).toPay();
    assertRejected(
        () -> engine.orders().payFromBalance(order, Money.of(799)),
        new WrongPaymentAmount(order, due, Money.of(799)));
    Order settled = engine.orders().payFromBalance(order, due).orElseThrow();
    assertThat(settled.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(settled.balanceAmount()).isEqualTo(Money.of(1_000));
    assertThat(engine.orders().payFromBalance(order, due).orElseThrow()).isEqualTo(settled);
    assertThat(balance(ada)).isEqualTo(4_000);
  }

  @Test
  void refundGoesToBalanceFirstIfChargebackWasPaidFromBalance() {
    received("c", 1_000);
    reversed("dp", 1_000);
    engine.orders().pay(order).orElseThrow();
    assertThat(refund(100).toBalance()).isEqualTo(Money.of(100));
    reinstated("dp", 300);
    assertThat(balance(ada)).isEqualTo(4_400);
    cancel();
    assertThat(balance(ada)).isEqualTo(5_000);
    assertThat(pendingRefunds()).containsExactly("c 300");
  }

  @Test
  void shopCannotKeepMoreThanPriceOfReturnedItem() {
    ProductOptionId socks = option(100, 1);
    OrderId both = engine.orders().checkout(cart(ada, mug, 2).item(socks, 1)).orElseThrow().id();
    List<ReturnedItem> all =
        List.of(ReturnedItem.toStock(socks, 1).keep(Money.of(500)), ReturnedItem.toStock(mug, 2));
    assertThat(
            engine
                .orders()
                .grantRefund(both, NewRefund.empty().items(all), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(1_000));
  }
}
