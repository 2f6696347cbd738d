package io.orderingengine.jdbi.imports;

import static io.orderingengine.jdbi.imports.LampShopFixture.imported;
import static io.orderingengine.jdbi.imports.LampShopFixture.questions;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the import of orders that have several payments, of which one was refunded. */
class RefundedDuplicatesTest {
  private static final OrderId BY_POINTS = OrderId.of(1);
  private static final OrderId BY_CARD = OrderId.of(2);
  private static final String CARD_BESIDE_POINTS =
      "INSERT INTO payment VALUES (4, 1, 'PAID', 60000, '2025-04-03 11:01:00', 'pay_4'), (5, 1, 'PAID', -60000, '2025-04-05 12:00:00', 'pay_4')";
  private static final String SECOND_CARD =
      "INSERT INTO payment VALUES (4, 2, 'PAID', 34000, '2025-04-03 11:01:00', 'pay_4')";

  private static void assertOnlyPointsAreRefundable(ShopImport shop) {
    try (OrderingEngine engine = imported(shop)) {
      Money amount = Money.of(60_000);
      engine.payments().record(BY_POINTS, PaymentEvent.received("pay_4", amount)).orElseThrow();
      assertThat(engine.payments().pendingRefunds(BY_POINTS)).isEmpty();
      PaymentEvent refund = PaymentEvent.refunded("pay_4", "re_1", amount);
      assertThat(engine.payments().record(BY_POINTS, refund).orElseThrow().state())
          .isEqualTo(OrderState.AWAITING_SHIPMENT);

      assertThat(cancel(engine, BY_POINTS)).isEmpty();
      assertThat(engine.balances().find(UserId.of(1)).orElseThrow().amount())
          .isEqualTo(Money.of(100_000));
    }
  }

  /** Cancels an order, and returns its pending refunds. */
  private static List<String> cancel(OrderingEngine engine, OrderId id) {
    engine.orders().cancel(id).orElseThrow();
    assertThat(engine.audit().drifts()).isEmpty();
    ImportedShopAssertions.assertAddUp(engine);
    return engine.payments().pendingRefunds(id).stream()
        .map(refund -> refund.paymentId() + " " + refund.amount().amount())
        .toList();
  }

  private static ShopImport withRefundOfOneCard(String reference) throws Exception {
    return LampShopFixture.with(
        SECOND_CARD,
        "INSERT INTO payment VALUES (5, 2, 'PAID', -34000, '2025-04-05 12:00:00', %s)"
            .formatted(reference));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "UPDATE payment SET reference = NULL WHERE id = 5",
        "ALTER TABLE payment ADD method VARCHAR(9) DEFAULT 'CARD'; UPDATE payment SET method = 'POINT' WHERE id = 1"
      })
  void refundedCardBesidePointsIsNotRefundedAgain(String change) throws Exception {
    assertOnlyPointsAreRefundable(LampShopFixture.with(CARD_BESIDE_POINTS, change));
  }

  @Test
  void refundedPaymentThatMayRecordThePointsIsAQuestion() throws Exception {
    ShopImport shop = LampShopFixture.with(CARD_BESIDE_POINTS, "DELETE FROM payment WHERE id = 1");
    assertThat(questions(shop)).singleElement().asString().contains("order 1", "pay_4", "method");
    assertOnlyPointsAreRefundable(shop.accept("METHOD_UNCLEAR"));
  }

  @Test
  void refundOfPointsWithoutABalanceEntryIsNotRepeated() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "INSERT INTO payment VALUES (4, 1, 'PAID', -30000, '2025-04-05 12:00:00', NULL)");
    try (OrderingEngine engine = imported(shop)) {
      assertThat(cancel(engine, BY_POINTS)).isEmpty();
      assertThat(engine.balances().find(UserId.of(1)).orElseThrow().amount())
          .isEqualTo(Money.of(70_000));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"NULL", "'re_1'"})
  void refundThatNamesNeitherCardIsAQuestion(String reference) throws Exception {
    ShopImport shop = withRefundOfOneCard(reference);
    assertThat(questions(shop)).singleElement().asString().contains("order 2", "pay_2", "pay_4");
    try (OrderingEngine engine = imported(shop.accept("REFUND_WITHOUT_PAYMENT"))) {
      assertThat(cancel(engine, BY_CARD)).containsExactly("pay_4 34000");
    }
  }

  @Test
  void refundThatNamesItsCardLeavesTheOtherRefundable() throws Exception {
    try (OrderingEngine engine = imported(withRefundOfOneCard("'pay_4'"))) {
      assertThat(cancel(engine, BY_CARD)).containsExactly("pay_2 34000");
    }
  }

  @Test
  void refundInTheOrderOfTwoCardsIsAQuestionUnlessItIsComplete() throws Exception {
    String twoCards =
        SECOND_CARD
            + "; UPDATE payment SET amount = 17000 WHERE order_id = 2"
            + "; ALTER TABLE orders ADD refunded_amount INT";
    String refund = "UPDATE orders SET refunded_amount = %s WHERE id = 2";
    assertThat(questions(LampShopFixture.with(twoCards, refund.formatted(34_000)))).isEmpty();
    assertThat(questions(LampShopFixture.with(twoCards, refund.formatted(4_000))))
        .singleElement()
        .asString()
        .contains("order 2", "REFUND_WITHOUT_PAYMENT");

    ShopImport answered =
        LampShopFixture.with(
            twoCards,
            refund.formatted(4_000),
            "ALTER TABLE payment ADD refunded_amount INT",
            "UPDATE payment SET refunded_amount = 4000 WHERE id = 4");
    try (OrderingEngine engine = imported(answered)) {
      assertThat(cancel(engine, BY_CARD)).containsExactlyInAnyOrder("pay_2 17000", "pay_4 13000");
    }
  }
}
