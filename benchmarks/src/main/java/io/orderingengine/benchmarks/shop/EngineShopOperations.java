package io.orderingengine.benchmarks.shop;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.Delivery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.Quote;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The implementation that calls the engine through its public API, as an application does.
 *
 * @param relays additional engines that deliver the events as fast as possible
 * @param transaction the application transaction that the engine joins, or null if the store has no
 *     transactions
 */
public record EngineShopOperations(
    OrderingEngine engine,
    List<OrderingEngine> relays,
    @Nullable SimulatedApplicationTransaction transaction)
    implements ShopOperations {
  private static final int RELAYS = 3;
  private static final Delivery DELIVERY = Delivery.to(event -> {});

  /**
   * Builds an engine on the given store. For {@link Implementation#RELAYED}, also starts event
   * relays on a second store, which comes from the supplier. Both stores must access the same data.
   */
  public static EngineShopOperations of(
      Implementation kind,
      OrderingStore own,
      Supplier<OrderingStore> stores,
      @Nullable SimulatedApplicationTransaction transaction) {
    OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(own)
            .events(kind != Implementation.SILENT)
            .build();
    if (kind != Implementation.RELAYED) {
      return new EngineShopOperations(engine, List.of(), transaction);
    }
    OrderingStore store = stores.get();
    List<OrderingEngine> relays =
        Stream.generate(
                () ->
                    OrderingEngine.builder()
                        .manualMaintenance()
                        .store(store)
                        .eventDelivery(DELIVERY)
                        .build())
            .limit(RELAYS)
            .toList();
    relays.forEach(relay -> relay.maintenance().start(MaintenanceTask.EVENTS));
    return new EngineShopOperations(engine, relays, transaction);
  }

  @Override
  public long checkout(Cart cart) {
    return engine.orders().checkout(checkoutOf(cart), cart.key()).orElseThrow().id().value();
  }

  @Override
  public long placeAndPay(Cart cart) {
    return pay(engine.orders().place(checkoutOf(cart), cart.key()).orElseThrow());
  }

  @Override
  public long placeOpenAndPay(Cart cart) {
    Order order = engine.orders().place(checkoutOf(cart), cart.key()).orElseThrow();
    return pay(engine.payments().open(order.id(), "card-" + order.id()).orElseThrow());
  }

  private long pay(Order order) {
    PaymentEvent received = PaymentEvent.received("card-" + order.id(), order.toPay());
    return engine.payments().record(order.id(), received).orElseThrow().id().value();
  }

  @Override
  public ProductView viewProduct(long id) {
    Product product = engine.catalog().find(ProductId.of(id)).orElseThrow();
    return new ProductView(
        product.brand(),
        product.name(),
        product.options().stream().map(EngineShopOperations::viewed).toList());
  }

  private static ProductView.Option viewed(ProductOption option) {
    return new ProductView.Option(
        option.id().value(),
        option.value(),
        option.price().amount(),
        option.stock(),
        option.forSale());
  }

  @Override
  public long quote(Cart cart) {
    Quote quote = engine.orders().quote(checkoutOf(cart));
    BusinessRuleException.unless(quote.problems().isEmpty(), "the cart has a problem");
    return quote.paymentAmount().amount();
  }

  @Override
  public OrderPage orderPage(long user, long order) {
    OrderDetails details =
        engine.orders().forUser(UserId.of(user)).details(OrderId.of(order)).orElseThrow();
    return new OrderPage(
        details.order().payment().status().name(),
        details.order().paymentAmount().amount(),
        details.lines().stream().map(EngineShopOperations::pageItem).toList(),
        details.metadata(),
        details.shipments().stream()
            .map(parcel -> Objects.requireNonNull(parcel.reference()))
            .toList(),
        details.creditNotes().stream().map(note -> note.amount().amount()).toList());
  }

  private static OrderPage.Item pageItem(OrderLine line) {
    return new OrderPage.Item(line.optionId().value(), line.quantity(), line.unitPrice().amount());
  }

  @Override
  public void ship(long order, String trackingNumber) {
    NewShipment parcel = NewShipment.ofRest().reference(trackingNumber);
    engine.orders().ship(OrderId.of(order), parcel, trackingNumber).orElseThrow();
  }

  @Override
  public long cancel(long order) {
    return engine.orders().cancel(OrderId.of(order)).orElseThrow().id().value();
  }

  @Override
  public long checkoutInTransaction(Cart cart, Duration holdTime) throws SQLException {
    return Objects.requireNonNull(transaction, "this store has no transactions")
        .run(holdTime, connection -> checkout(cart));
  }

  @Override
  public long issueCoupon(long coupon, long user) {
    return engine.coupons().issue(CouponId.of(coupon), UserId.of(user)).orElseThrow().id().value();
  }

  @Override
  public boolean isSoldOut(Cart cart) {
    return engine
        .orders()
        .checkout(checkoutOf(cart), cart.key())
        .fold(order -> false, OutOfStock.class::isInstance);
  }

  private static Checkout checkoutOf(Cart cart) {
    Checkout checkout =
        Checkout.by(UserId.of(cart.user()))
            .coupon(IssuedCouponId.of(cart.coupon()))
            .expectPayment(Money.of(Math.max(0, cart.total() - SeedData.DISCOUNT)))
            .items(cart.lines().stream().map(EngineShopOperations::item).toList());
    if (cart.address() != null) {
      for (Map.Entry<String, String> field : cart.address().metadata().entrySet()) {
        checkout = checkout.metadata(field.getKey(), field.getValue());
      }
    }
    return checkout;
  }

  private static CheckoutItem item(Cart.Line line) {
    return new CheckoutItem(ProductOptionId.of(line.sku()), line.quantity());
  }

  @Override
  public void viewCart(Cart cart) {
    boolean found =
        engine.coupons().findIssued(IssuedCouponId.of(cart.coupon())).isPresent()
            && cart.lines().stream().allMatch(this::exists);
    BusinessRuleException.unless(found, "no such coupon or SKU");
  }

  private boolean exists(Cart.Line line) {
    return engine.catalog().findOption(ProductOptionId.of(line.sku())).isPresent();
  }

  /** Closes the engine, and blocks until the relays have delivered all events. */
  @Override
  public void close() {
    engine.close();
    for (OrderingEngine relay : relays) {
      while (relay.events().waiting().count() > 0) {
        relay.maintenance().runOnce(MaintenanceTask.EVENTS).orElseThrow();
      }
      relay.close();
    }
  }
}
