package io.orderingengine.upgrade;

import static io.orderingengine.upgrade.RemovedCalls.call;
import static io.orderingengine.upgrade.RemovedCalls.command;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Drives a shop on schema version 4 or 5, with the webhook handler and refund job that were
 * documented for its {@code Repayments} API.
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
              command(
                  engine.orders(), "reportPayment", OrderId.of(webhook.order()), payment, amount);
          case REFUNDED, REVERSED ->
              command(repayments(), "returned", payment, webhook.id(), amount);
          case REFUND_FAILED, REINSTATED ->
              command(repayments(), "failed", payment, webhook.id(), amount);
        };
    outcome.orElseThrow();
  }

  @Override
  public void sendRefunds(FakeCardProvider provider) {
    ((Page<?>) call(repayments(), "due", PageRequest.oldestFirst(1_000)))
        .items()
        .forEach(due -> send(due, provider));
  }

  private void send(Object due, FakeCardProvider provider) {
    var payment = (String) call(due, "reference");
    provider.list(payment).stream()
        .filter(each -> each.type() == FakeCardProvider.Type.REFUNDED)
        .forEach(this::report);
    if (call(repayments(), "next", payment).equals(Optional.of(due))) {
      provider.refund(
          ((OrderId) call(due, "orderId")).value(),
          ((Money) call(due, "amount")).amount(),
          (String) call(due, "key"));
      command(repayments(), "done", call(due, "id")).orElseThrow();
    }
  }

  private Object repayments() {
    return call(engine, "repayments");
  }
}
