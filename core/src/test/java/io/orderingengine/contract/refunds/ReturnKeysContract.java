package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.order.AmbiguousReturn;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests returns with several lines, and when their key counts as reused. */
abstract class ReturnKeysContract extends AbstractLedgerContract {
  private ReturnedItem one() {
    return ReturnedItem.toStock(mug, 1);
  }

  private Outcome<Refund> returnItems(ReturnedItem... lines) {
    return engine.orders().grantRefund(order, NewRefund.empty().items(List.of(lines)), newKey());
  }

  private void shipOne() {
    engine.orders().pay(order).orElseThrow();
    engine.orders().ship(order, NewShipment.of(mug, 1), "parcel").orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shippedAndUnshippedUnitsNeedNoOriginIfAllAreTreatedAlike(boolean toStock) {
    shipOne();
    assertRejected(
        () -> returnItems(one(), ReturnedItem.discarded(mug, 1)),
        new AmbiguousReturn(order, mug, 1, 1));
    returnItems(toStock ? ReturnedItem.toStock(mug, 2) : ReturnedItem.discarded(mug, 2))
        .orElseThrow();
    assertThat(stock(mug)).isEqualTo(toStock ? 10_000 : 9_998);
  }

  @Test
  void lineWithOriginDecidesTheOriginOfAnEarlierLine() {
    shipOne();
    returnItems(ReturnedItem.discarded(mug, 1), one().neverShipped()).orElseThrow();
    assertThat(stock(mug)).isEqualTo(9_999);
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void keyIsReusedIfAnotherAmountIsKept() {
    engine.orders().pay(order).orElseThrow();
    ReturnedItem first = one().keep(Money.of(50));
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().items(List.of(first, one().keep(Money.of(50)))), "k")
        .orElseThrow();
    assertRejected(
        () ->
            engine.orders().grantRefund(order, NewRefund.empty().items(List.of(first, one())), "k"),
        new KeyReused("k"));
  }

  @Test
  void keyOfCancellationIsReusedIfRestockingDiffers() {
    engine.orders().cancel(order, "k").orElseThrow();
    assertRejected(
        () -> engine.orders().withoutRestocking().cancel(order, "k"), new KeyReused("k"));
  }

  @Test
  void paymentIsOnlyPartlyRefundedWhileTheCustomerKeepsAGift() {
    order = engine.orders().checkout(cart(ada, mug, 1).item(option(0, 1), 1)).orElseThrow().id();
    returnItems(one()).orElseThrow();
    assertThat(current().payment().status()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
  }

  @Test
  void linesOfOneOptionAddUp() {
    engine.orders().pay(order).orElseThrow();
    returnItems(one(), one()).orElseThrow();
    assertThat(stock(mug)).isEqualTo(10_000);
  }

  @Test
  void shopKeepsAtMostTheValueOfEachLine() {
    order = engine.orders().checkout(cart(ada, mug, 3)).orElseThrow().id();
    returnItems(one()).orElseThrow();
    returnItems(one(), one().keep(Money.of(900))).orElseThrow();
    assertThat(current().refundedAmount()).isEqualTo(Money.of(1_000));
    order = engine.orders().checkout(cart(ada, mug, 3)).orElseThrow().id();
    returnItems(one()).orElseThrow();
    returnItems(one().keep(Money.of(900)), one()).orElseThrow();
    assertThat(current().refundedAmount()).isEqualTo(Money.of(1_000));
  }
}
