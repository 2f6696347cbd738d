package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.jdbi.imports.StockTaken;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;

/** Drives a shop through the current {@code Payments} API. */
public final class PaymentsApiShopDriver implements CardShopDriver {
  final OrderingEngine engine;
  private final OrderingStore store;
  private Checkout cart;

  PaymentsApiShopDriver(DataSource database, Clock clock) {
    this(database, clock, false);
  }

  /** Creates or upgrades the tables, and starts an engine without a refund handler. */
  public PaymentsApiShopDriver(DataSource database, Clock clock, boolean repayments) {
    Schema.in(database).migrate();
    Schema.in(database).validate();
    store = JdbiStore.of(database).build();
    var builder = AnyRelease.builder().store(store).clock(clock).events(true);
    builder.commandTimeout(Duration.ofMinutes(1));
    if (repayments) {
      RemovedCalls.call(builder, "repayments", true);
    }
    engine = builder.build();
  }

  private Checkout cart() {
    if (cart == null) {
      NewUser ada = NewUser.named("Ada").openingBalance(Money.of(100_000 * PRICE));
      NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(PRICE), 100_000);
      cart =
          Checkout.by(engine.users().register(ada, "ada").orElseThrow().id())
              .item(engine.catalog().add(mug, "mug").orElseThrow().options().get(0).id(), 1);
    }
    return cart;
  }

  void importFrom(DataSource oldShop) {
    ShopImport.from(oldShop).zone(ZoneOffset.UTC).stockTaken(StockTaken.AT_ORDER).copyTo(store);
  }

  @Override
  public long place() {
    return engine.orders().place(cart()).orElseThrow().id().value();
  }

  @Override
  public long checkout(String key) {
    return engine.orders().checkout(cart(), key).orElseThrow().id().value();
  }

  @Override
  public void refund(long order, long amount) {
    RenamedCalls.refundGoodwill(engine.orders(), OrderId.of(order), Money.of(amount), newKey())
        .orElseThrow();
  }

  @Override
  public void cancel(long order) {
    engine.orders().cancel(OrderId.of(order)).orElseThrow();
  }

  @Override
  public void ship(long order) {
    engine.orders().ship(OrderId.of(order)).orElseThrow();
  }

  void refundUnit(long order, long option) {
    var unit = ReturnedItem.toStock(ProductOptionId.of(option), 1);
    RenamedCalls.refundItems(engine.orders(), OrderId.of(order), List.of(unit), newKey())
        .orElseThrow();
  }

  @Override
  public long toPay(long order) {
    return engine.orders().find(OrderId.of(order)).orElseThrow().toPay().amount();
  }

  @Override
  public void expireOrders() {
    engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();
  }

  @Override
  public List<String> deliverEvents(long order) {
    List<String> types = new CopyOnWriteArrayList<>();
    MaintenanceSettings.of(engine.maintenance())
        .eventDelivery(
            Delivery.to(
                event -> {
                  if (OrderId.of(order).equals(event.orderId())) {
                    types.add(event.type().name());
                  }
                }));
    boolean hasMore;
    do {
      hasMore = engine.maintenance().runOnce(MaintenanceTask.EVENTS).orElseThrow().hasMore();
    } while (hasMore);
    return types;
  }

  @Override
  public long pendingRefundAmount(long order) {
    return engine.payments().pendingRefunds(OrderId.of(order)).stream()
        .mapToLong(each -> each.amount().amount())
        .sum();
  }

  @Override
  public List<String> drifts() {
    return engine.audit().drifts().stream().map(Object::toString).toList();
  }

  @Override
  public void close() {
    engine.close();
  }

  void voidLastShipment(long order) {
    OrderId id = OrderId.of(order);
    var shipments = RenamedCalls.shipments(engine.orders(), id);
    engine.orders().voidShipment(id, shipments.get(shipments.size() - 1).id()).orElseThrow();
  }

  @Override
  public List<String> history(long order) {
    List<?> entries = engine.orders().history(OrderId.of(order));
    return entries.stream().map(Object::toString).toList();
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
}
