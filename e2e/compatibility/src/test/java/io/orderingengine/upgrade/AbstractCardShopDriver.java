package io.orderingengine.upgrade;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import javax.sql.DataSource;

/** Implements the methods of {@link CardShopDriver} that are the same for both payment APIs. */
abstract class AbstractCardShopDriver implements CardShopDriver {
  final OrderingEngine engine;
  private final OrderingStore store;
  private Checkout cart;

  /** Creates or upgrades the tables, and starts an engine. */
  AbstractCardShopDriver(DataSource database, Clock clock, boolean repayments) {
    Schema.in(database).createIfMissing();
    Schema.in(database).validate();
    store = JdbiStore.of(database).build();
    var builder = OrderingEngine.builder().store(store).clock(clock).events(true);
    builder.commandTimeout(Duration.ofMinutes(1));
    engine = (repayments ? builder.repayments(true) : builder).build();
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

  @Override
  public void importFrom(DataSource oldShop) {
    ShopImport.from(oldShop).zone(ZoneOffset.UTC).copyTo(store);
  }

  @Override
  public long place() {
    return engine.orders().place(cart()).orElseThrow().id().value();
  }

  @Override
  public void checkout() {
    engine.orders().checkout(cart()).orElseThrow();
  }

  @Override
  public void confirm(FakeCardProvider.Webhook payment) {
    engine.orders().confirmPayment(OrderId.of(payment.order()), payment.payment()).orElseThrow();
  }

  @Override
  public void refund(long order, long amount) {
    engine.orders().refund(OrderId.of(order), Money.of(amount)).orElseThrow();
  }

  @Override
  public void cancel(long order) {
    engine.orders().cancel(OrderId.of(order)).orElseThrow();
  }

  @Override
  public void ship(long order) {
    engine.orders().ship(OrderId.of(order)).orElseThrow();
  }

  @Override
  public void refundUnit(long order, long option) {
    var unit = ReturnedItem.toStock(ProductOptionId.of(option), 1);
    engine.orders().refundItems(OrderId.of(order), List.of(unit)).orElseThrow();
  }

  @Override
  public void adjustStock(long option, long units) {
    engine.catalog().adjustStock(ProductOptionId.of(option), units).orElseThrow();
  }

  @Override
  public long reserved(long option) {
    return engine.catalog().stockLevel(ProductOptionId.of(option)).orElseThrow().reserved();
  }

  @Override
  public boolean claim(long order) {
    long id = engine.repayments().next(FakeCardProvider.paymentOf(order)).orElseThrow().id();
    return engine.repayments().claim(id, Duration.ofMinutes(5));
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
  public void deliverEvents() {
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(Delivery.to(event -> {}));
    engine.maintenance().runOnce(MaintenanceTask.EVENTS).orElseThrow();
  }

  @Override
  public List<String> reasons(long order) {
    return engine.orders().reasons(OrderId.of(order)).stream().map(OrderReason::text).toList();
  }

  @Override
  public List<String> drifts() {
    return engine.audit().drifts().stream().map(Object::toString).toList();
  }

  @Override
  public void close() {
    engine.close();
  }

  @Override
  public void voidLastShipment(long order) {
    OrderId id = OrderId.of(order);
    var shipments = engine.orders().shipments(id);
    engine.orders().voidShipment(id, shipments.get(shipments.size() - 1).id()).orElseThrow();
  }

  @Override
  public List<String> history(long order) {
    List<?> entries = engine.orders().history(OrderId.of(order));
    return entries.stream().map(Object::toString).toList();
  }
}
