package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.MUG;
import static io.orderingengine.internal.order.mapper.TestRows.paidByCard;
import static io.orderingengine.internal.order.mapper.TestRows.placed;
import static io.orderingengine.order.OrderState.SHIPPED;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Refunds;
import io.orderingengine.internal.order.model.Refunds.Deduction;
import io.orderingengine.internal.order.model.SalesOrder;
import io.orderingengine.order.PaymentStatus;
import org.junit.jupiter.api.Test;

class PaymentStatusEncodingTest {
  private static TestRows invoice() {
    return placed().change(SalesOrder::acceptUnpaid);
  }

  private static PaymentStatus expected(TestRows rows) {
    return PaymentStatusEncoding.expected(rows.rows(), rows.exchanges());
  }

  @Test
  void onlyPaymentStatusTellsWaivedFromRefundedInvoice() {
    TestRows waived = invoice().ship().change(o -> o.waive(null));
    TestRows refunded = invoice().ship().refund(3_000);
    assertThat(waived.order()).isEqualTo(refunded.order());

    assertThat(waived.rows().payment().status()).isEqualTo(PaymentStatus.PAID);
    assertThat(waived.facts().refunds()).isEqualTo(new Refunds(3_000, 0, 3_000, Deduction.WAIVER));
    assertThat(refunded.rows().payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(refunded.facts().refunds())
        .isEqualTo(new Refunds(3_000, 0, 3_000, Deduction.REFUND));
  }

  @Test
  void waiverSurvivesLaterReturn() {
    TestRows rows = invoice().ship().change(o -> o.waive(null)).takeBack(toStock(MUG, 1));
    assertThat(rows.rows().payment().status()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
    assertThat(rows.facts().state()).isEqualTo(SHIPPED);
  }

  @Test
  void deductionFromUnpaidOrderIsWaiverUntilShipment() {
    TestRows rows = invoice().refund(500);
    assertThat(rows.rows().payment().status()).isEqualTo(PaymentStatus.PENDING);
    assertThat(PaymentStatusEncoding.lastDeduction(rows.rows())).isEqualTo(Deduction.WAIVER);
    assertThat(PaymentStatusEncoding.lastDeduction(rows.ship().rows())).isEqualTo(Deduction.REFUND);
  }

  @Test
  void exchangedOrderMayHaveStatusOfVersion8() {
    TestRows rows = paidByCard().exchangeMugsForCups(1);
    assertThat(rows.rows().payment().status()).isEqualTo(PaymentStatus.PAID);
    assertThat(expected(rows)).isEqualTo(PaymentStatus.PAID);
    assertThat(expected(rows.withPaymentStatus(PaymentStatus.PARTLY_REFUNDED)))
        .isEqualTo(PaymentStatus.PARTLY_REFUNDED);
  }

  @Test
  void otherStatusIsNotExpected() {
    assertThat(
            expected(paidByCard().exchangeMugsForCups(1).withPaymentStatus(PaymentStatus.REFUNDED)))
        .isEqualTo(PaymentStatus.PAID);
    assertThat(expected(paidByCard().withPaymentStatus(PaymentStatus.PARTLY_REFUNDED)))
        .isEqualTo(PaymentStatus.PAID);
  }
}
