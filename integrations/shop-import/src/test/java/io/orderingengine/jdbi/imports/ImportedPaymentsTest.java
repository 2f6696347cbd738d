package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

/** Tests the card payments of an imported shop, on an engine without a refund handler. */
class ImportedPaymentsTest {
  private static final OrderId PAID_BY_CARD = OrderId.of(2);
  private static final Money AMOUNT = Money.of(34_000);

  private static OrderingEngine importedShop(String... statements) throws Exception {
    OrderingStore store = InMemoryStore.create();
    LampShopFixture.with(statements).copyTo(store);
    return OrderingEngine.builder().manualMaintenance().store(store).build();
  }

  @Test
  void cancellationLeavesPendingRefund() throws Exception {
    try (OrderingEngine engine = importedShop()) {
      engine.orders().cancel(PAID_BY_CARD).orElseThrow();

      assertThat(engine.payments().pendingRefunds(PAID_BY_CARD))
          .extracting(PendingRefund::paymentId, PendingRefund::amount, PendingRefund::status)
          .containsExactly(tuple("pay_2", AMOUNT, PendingRefund.Status.WAITING));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @Test
  void recordedRefundSettlesCancellation() throws Exception {
    try (OrderingEngine engine = importedShop()) {
      engine.orders().cancel(PAID_BY_CARD).orElseThrow();
      PaymentEvent refund = PaymentEvent.refunded("pay_2", "re_1", AMOUNT);

      Order order = engine.payments().record(PAID_BY_CARD, refund).orElseThrow();

      assertThat(order.toPay()).isEqualTo(Money.ZERO);
      assertThat(engine.payments().pendingRefunds(PAID_BY_CARD)).isEmpty();
      assertThat(engine.payments().history(PAID_BY_CARD))
          .extracting(RecordedPaymentEvent::event)
          .contains(refund);
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @Test
  void newDashboardRefundCountsBesideAnImportedOne() throws Exception {
    try (OrderingEngine engine =
        importedShop(
            "INSERT INTO payment VALUES (4, 2, 'REFUNDED', -4000, '2025-04-05 11:00:00', 'pay_2')")) {
      PaymentEvent refund = PaymentEvent.refunded("pay_2", "re_new", Money.of(1_000));
      engine.payments().record(PAID_BY_CARD, refund).orElseThrow();
      engine.orders().cancel(PAID_BY_CARD).orElseThrow();

      assertThat(engine.payments().pendingRefunds(PAID_BY_CARD))
          .extracting(PendingRefund::amount)
          .containsExactly(Money.of(29_000));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }
}
