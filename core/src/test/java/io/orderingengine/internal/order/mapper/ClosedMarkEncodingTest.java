package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.CARD;
import static io.orderingengine.internal.order.mapper.TestRows.MUG;
import static io.orderingengine.internal.order.mapper.TestRows.paidByCard;
import static io.orderingengine.internal.order.mapper.TestRows.placed;
import static io.orderingengine.internal.order.model.Disposal.RESTOCK;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.SalesOrder;
import org.junit.jupiter.api.Test;

class ClosedMarkEncodingTest {
  private static void assertMarked(TestRows rows) {
    assertThat(rows.order().openPayments()).isZero();
    assertThat(ClosedMarkEncoding.isMarked(rows.order())).isTrue();
  }

  private static void assertNull(TestRows rows) {
    assertThat(rows.order().openPayments()).isNull();
    assertThat(ClosedMarkEncoding.isMarked(rows.order())).isFalse();
  }

  @Test
  void orderThatWasRefundedBeforeShippingIsMarked() {
    assertMarked(paidByCard().takeBack(toStock(MUG, 3)));
  }

  @Test
  void shippedOrderWithSeveralPaymentsIsMarked() {
    assertMarked(placed().receive(CARD, 2_000).receive("pi_2", 1_000).ship());
  }

  @Test
  void openWorkIsNotMarked() {
    assertNull(placed().receive(CARD, 1_000));
    assertNull(paidByCard());
    assertNull(paidByCard().refund(3_000));
    assertNull(paidByCard().ship().chargeBack(1_000));
  }

  @Test
  void orderThatDoesNotLookOpenNeedsNoMark() {
    assertNull(paidByCard().ship());
    assertNull(paidByCard().change(o -> o.cancel(RESTOCK)));
  }

  @Test
  void writeOffMarksChargebackButNotInvoice() {
    OrderFacts reversed = paidByCard().ship().chargeBack(1_000).facts();
    assertThat(ClosedMarkEncoding.encode(0, reversed, 2_000L, true)).isZero();
    OrderFacts invoice =
        placed().change(SalesOrder::acceptUnpaid).ship().receive(CARD, 980).facts();
    assertThat(ClosedMarkEncoding.encode(0, invoice, 980L, true)).isNull();
  }

  @Test
  void numberOfOpenPaymentsReplacesMark() {
    TestRows rows = paidByCard().takeBack(toStock(MUG, 3));
    assertThat(ClosedMarkEncoding.encode(2, rows.facts(), null, false)).isEqualTo(2);
    assertThat(ClosedMarkEncoding.isMarked(rows.withColumn("openPayments", 2L).order())).isFalse();
  }
}
