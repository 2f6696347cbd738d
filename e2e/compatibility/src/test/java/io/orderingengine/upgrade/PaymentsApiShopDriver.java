package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.jdbi.imports.StockTaken;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** Drives a shop through the current {@code Payments} API. */
public final class PaymentsApiShopDriver extends AbstractCardShopDriver {
  PaymentsApiShopDriver(DataSource database, Clock clock) {
    this(database, clock, false);
  }

  /** Starts a shop on an earlier release; see {@link Release#start}. */
  public PaymentsApiShopDriver(DataSource database, Clock clock, boolean repayments) {
    super(database, clock, repayments);
  }

  @Override
  ShopImport configured(ShopImport shopImport) {
    return shopImport.zone(ZoneOffset.UTC).stockTaken(StockTaken.AT_ORDER);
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
    MaintenanceSettings.of(engine.maintenance()).refundHandler(handler);
    for (var failure : engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()) {
      if (!(failure.cause() instanceof FakeCardProvider.LostResponse)) {
        throw new AssertionError(failure.cause());
      }
    }
  }

  @Override
  public void exchangeThroughBalance(long order, long replacement) {
    Orders orders = engine.orders().withReason("exchange");
    Order old = orders.find(OrderId.of(order)).orElseThrow();
    Money price = Money.of(PRICE);
    RenamedCalls.refundItems(
            orders,
            old.id(),
            List.of(ReturnedItem.toStock(old.items().get(0).optionId(), 1).keep(price)),
            newKey())
        .orElseThrow();
    RenamedCalls.refundGoodwill(orders, old.id(), price, newKey()).orElseThrow();
    long refund = engine.payments().pendingRefunds(old.id()).get(0).id();
    engine.payments().recordManualRefund(refund).orElseThrow();
    engine.balances().topUp(old.userId(), price).orElseThrow();
    orders
        .place(
            Checkout.by(old.userId()).item(ProductOptionId.of(replacement), 1).fromBalance(price))
        .orElseThrow();
  }
}
