package io.orderingengine.upgrade;

import io.orderingengine.order.OrderId;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Drives a shop through the deprecated {@code Repayments} API, with the webhook handler and refund
 * job that were documented for schema version 5.
 */
public final class RepaymentsApiShopDriver extends AbstractCardShopDriver {
  public RepaymentsApiShopDriver(DataSource database, Clock clock, boolean repayments) {
    super(database, clock, repayments);
  }

  @Override
  public void report(FakeCardProvider.Webhook webhook) {
    String payment = webhook.payment();
    Money amount = Money.of(webhook.amount());
    var outcome =
        switch (webhook.type()) {
          case RECEIVED ->
              engine.orders().reportPayment(OrderId.of(webhook.order()), payment, amount);
          case REFUNDED, REVERSED -> engine.repayments().returned(payment, webhook.id(), amount);
          case REFUND_FAILED, REINSTATED ->
              engine.repayments().failed(payment, webhook.id(), amount);
        };
    outcome.orElseThrow();
  }

  @Override
  public void sendRefunds(FakeCardProvider provider) {
    Page.stream(PageRequest.oldestFirst(100), engine.repayments()::due)
        .forEach(due -> send(due, provider));
  }

  private void send(Repayment due, FakeCardProvider provider) {
    Repayments repayments = engine.repayments();
    provider.list(due.reference()).stream()
        .filter(each -> each.type() == FakeCardProvider.Type.REFUNDED)
        .forEach(this::report);
    try {
      if (repayments.next(due.reference()).equals(Optional.of(due))) {
        provider.refund(due.orderId().value(), due.amount().amount(), due.key());
        repayments.done(due.id()).orElseThrow();
      }
    } catch (FakeCardProvider.LostResponse stillDue) {
      // The refund stays pending, so the next run retries it.
    }
  }

  @Override
  public long pendingRefundAmount(long order) {
    return engine.repayments().of(OrderId.of(order)).stream()
        .filter(each -> each.doneAt() == null)
        .mapToLong(each -> each.amount().amount())
        .sum();
  }
}
