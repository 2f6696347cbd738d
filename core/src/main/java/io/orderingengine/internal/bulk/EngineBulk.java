package io.orderingengine.internal.bulk;

import io.orderingengine.bulk.BulkCommand;
import io.orderingengine.bulk.BulkCommands;
import io.orderingengine.bulk.BulkShipping;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.internal.catalog.EngineCatalog;
import io.orderingengine.internal.catalog.PriceList;
import io.orderingengine.internal.coupon.EngineCoupons;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.internal.engine.gateway.BulkItem;
import io.orderingengine.internal.engine.gateway.BulkJob;
import io.orderingengine.internal.order.OrderGateway;
import io.orderingengine.internal.order.ParcelLines;
import io.orderingengine.internal.order.PaymentLines;
import io.orderingengine.internal.order.mapper.Transfers;
import io.orderingengine.internal.user.EngineUsers;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.support.Require;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * One bulk job. Validates its commands like the single calls, and refuses a repeated key whose
 * replay would hide a line.
 */
public final class EngineBulk implements BulkCommands {
  private final OrderGateway orders;
  private final PriceList prices;
  private final PaymentLines payments;
  private final ParcelLines parcels;
  private final Set<String> usedKeys = ConcurrentHashMap.newKeySet();

  public EngineBulk(OrderGateway orders) {
    this.orders = orders;
    prices = new PriceList(orders.reader());
    payments = new PaymentLines(orders);
    parcels = new ParcelLines(orders);
  }

  public <I, T> void run(
      Iterable<? extends I> items,
      BiFunction<BulkCommands, I, BulkCommand<T>> command,
      BiConsumer<I, Outcome<T>> onOutcome) {
    Require.present("items", items);
    Require.present("command", command);
    Require.present("onOutcome", onOutcome);
    BulkJob.<I, T>run(
        orders.gateway(),
        items,
        item -> (BulkItem<?, T>) Require.present("command", command.apply(this, item)),
        call -> onOutcome);
  }

  @Override
  public BulkCommand<Product> addProduct(NewProduct product, String key) {
    BulkCommand<Product> command = keyed(EngineCatalog.addCommand(product), key);
    requireFirst("key", key);
    return command;
  }

  @Override
  public BulkCommand<ProductOption> changePrice(ProductOptionId id, Money price) {
    return prices.byId(Require.present("id", id), EngineCatalog.validPrice(price));
  }

  @Override
  public BulkCommand<ProductOption> changePriceBySku(String sku, Money price) {
    return prices.bySku(Require.text("sku", sku, Require.TEXT), EngineCatalog.validPrice(price));
  }

  @Override
  public BulkCommand<User> registerUser(NewUser user, String key) {
    return keyed(EngineUsers.command(user), key);
  }

  @Override
  public BulkCommand<IssuedCoupon> issueCoupon(CouponId couponId, UserId userId, String key) {
    return keyed(EngineCoupons.issuing(couponId, userId), key);
  }

  @Override
  public BulkCommand<Order> recordPayment(OrderId orderId, PaymentEvent event) {
    return payments.event(orderId, event);
  }

  @Override
  public BulkCommand<Order> recordTransfer(OrderId orderId, String reference, Money amount) {
    BulkCommand<Order> command = payments.transfer(orderId, reference, amount);
    requireFirst("reference", Transfers.fold(reference));
    return command;
  }

  @Override
  public BulkCommand<Shipment> ship(OrderId orderId, NewShipment shipment, String key) {
    return parcels.ship(orderId, shipment, key);
  }

  @Override
  public BulkShipping ifVersion(long version) {
    return parcels.ifVersion(version);
  }

  @Override
  public BulkShipping withReason(String reason) {
    return parcels.withReason(reason);
  }

  private void requireFirst(String name, String key) {
    if (!usedKeys.add(key)) {
      throw new InvalidArgumentException(
          name, key, "is that of an earlier item, so this item would not count");
    }
  }

  private static <T> BulkCommand<T> keyed(IdempotentCommand<T> command, String key) {
    return BulkItem.of(new KeyedCommand<>(command, Require.key(key)));
  }
}
