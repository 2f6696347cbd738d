package io.orderingengine.jdbi.upgrade;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** Drives a shop through the current {@code Payments} API. */
public final class PaymentsApiShopDriver extends AbstractCardShopDriver {
  public PaymentsApiShopDriver(DataSource database, Clock clock, boolean repayments) {
    super(database, clock, repayments);
  }

  private static PaymentEvent event(FakeCardProvider.Webhook webhook) {
    var type = PaymentEvent.Type.valueOf(webhook.type().name());
    return new PaymentEvent(
        type, webhook.payment(), webhook.id(), Money.of(webhook.amount()), null);
  }

  @Override
  public void report(FakeCardProvider.Webhook webhook) {
    engine.payments().record(OrderId.of(webhook.order()), event(webhook)).orElseThrow();
  }

  @Override
  public void sendRefunds(FakeCardProvider provider) {
    var handler =
        new RefundHandler() {
          @Override
          public String refund(RefundRequest request) {
            return provider.refund(
                request.orderId().value(), request.amount().amount(), request.key());
          }

          @Override
          public Optional<List<PaymentEvent>> events(String paymentId) {
            return Optional.of(
                provider.list(paymentId).stream().map(PaymentsApiShopDriver::event).toList());
          }
        };
    engine.payments().sendRefunds(handler, 100);
  }

  @Override
  public long pendingRefundAmount(long order) {
    return engine.payments().pendingRefunds(OrderId.of(order)).stream()
        .mapToLong(each -> each.amount().amount())
        .sum();
  }
}
