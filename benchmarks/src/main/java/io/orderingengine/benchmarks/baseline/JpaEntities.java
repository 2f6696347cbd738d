package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.Address;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.SimulatedApplicationTransaction;
import io.orderingengine.spi.EventRow;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * JPA entities for the engine's tables, limited to the columns that {@link JpaBaseline} needs. Each
 * entity name is its table name.
 */
@SuppressWarnings("NullAway.Init") // Hibernate or the factory methods set the fields
final class JpaEntities {
  private JpaEntities() {}

  /** Returns the entities to persist for a new order, except its items and its address. */
  static List<Object> order(PricedOrder from, String digest, boolean isPaid) {
    long user = from.cart.user();
    var order = newRow(new Order(), from.id, from.time);
    order.userId = user;
    order.issuedCouponId = from.cart.coupon();
    order.orderDate = from.time;
    order.totalAmount = from.cart.total();
    order.discountAmount = from.discount;
    order.paymentAmount = from.paid;
    order.status = isPaid ? "PAID" : "PLACED";
    order.expiresAt = isPaid ? null : from.time.plus(Duration.ofMinutes(30));
    order.modifiedAt = from.time;

    var payment = newRow(new Payment(), from.id, from.time);
    payment.orderId = from.id;
    payment.amount = from.paid;
    payment.status = isPaid ? "PAID" : "PENDING";
    payment.paidAt = isPaid ? from.time : null;
    payment.modifiedAt = from.time;

    var history = newRow(new BalanceHistory(), from.id, from.time);
    history.balanceId = user;
    history.issuedCouponId = from.cart.coupon();
    history.amount = -from.paid;

    CommandKey key = key(new CommandKeyId(user, "order", from.cart.key()), digest, order);
    return isPaid
        ? List.of(order, payment, history, event(order), key)
        : List.of(order, payment, event(order), key);
  }

  private static CommandKey key(CommandKeyId id, String content, Order order) {
    var key = new CommandKey();
    key.id = id;
    key.content = content;
    key.resultId = order.id;
    key.createdAt = order.modifiedAt;
    return key;
  }

  static OpenPayment openPayment(Order order, String reference) {
    var open = newRow(new OpenPayment(), order.id, Instant.now());
    open.orderId = order.id;
    open.reference = reference;
    open.checkAt = order.expiresAt;
    open.modifiedAt = open.createdAt;
    return open;
  }

  /** Returns the entities for a parcel with all items, its event and its idempotency key. */
  static List<Object> parcel(Order order, List<OrderItem> items, String trackingNumber) {
    List<Object> rows = new ArrayList<>();
    for (OrderItem item : items) {
      var shipped = newRow(new ShipmentItem(), item.id, order.modifiedAt);
      shipped.shipmentId = order.id;
      shipped.orderId = order.id;
      shipped.orderItemId = item.id;
      shipped.productDetailId = item.productDetailId;
      shipped.quantity = item.quantity;
      shipped.reference = trackingNumber;
      rows.add(shipped);
    }
    Event event = event(order);
    event.type = "ORDER_SHIPPED";
    rows.add(event);
    rows.add(key(new CommandKeyId(order.id, "ship", trackingNumber), trackingNumber, order));
    return rows;
  }

  static OrderAddress address(long order, Address from) {
    var address = new OrderAddress();
    address.orderId = order;
    address.name = from.name();
    address.street = from.street();
    address.city = from.city();
    address.postcode = from.postcode();
    address.country = from.country();
    return address;
  }

  /** Returns the event for the order's current status and version. */
  static Event event(Order order) {
    var event = newRow(new Event(), order.id + order.version - 1, order.modifiedAt);
    event.describe("ORDER_" + order.status, order.id, order.userId);
    event.amount = order.paymentAmount;
    event.version = order.version;
    return event;
  }

  static ProviderPayment providerPayment(Payment payment) {
    var received = newRow(new ProviderPayment(), payment.id, payment.modifiedAt);
    received.orderId = payment.orderId;
    received.reference = payment.reference;
    received.received = payment.amount;
    received.modifiedAt = payment.modifiedAt;
    return received;
  }

  static BalanceHistory refund(Order order) {
    var history = newRow(new BalanceHistory(), order.id + 1, order.modifiedAt);
    history.balanceId = order.userId;
    history.amount = order.paymentAmount;
    history.transactionType = "REFUND";
    return history;
  }

  static StockAdjustment restock(OrderItem item, Instant time) {
    var adjustment = newRow(new StockAdjustment(), item.id, time);
    adjustment.productDetailId = item.productDetailId;
    adjustment.units = item.quantity;
    adjustment.orderId = item.orderId;
    return adjustment;
  }

  /** Returns the entities for a newly issued coupon and its event. */
  static List<Object> issue(Coupon coupon, long id, long user) {
    var issued = newRow(new IssuedCoupon(), id, coupon.modifiedAt);
    issued.userId = user;
    issued.couponId = coupon.id;
    issued.status = "ISSUED";
    issued.expiredAt = coupon.modifiedAt.plus(coupon.validityMicros / 1_000, ChronoUnit.MILLIS);

    var event = newRow(new Event(), id, coupon.modifiedAt);
    event.describe("COUPON_ISSUED", id, user);
    return List.of(issued, event);
  }

  static List<OrderItem> items(PricedOrder order) {
    List<OrderItem> items = new ArrayList<>();
    for (int i = 0; i < order.prices.length; i++) {
      Cart.Line line = order.cart.lines().get(i);
      var item = newRow(new OrderItem(), order.id + i, order.time);
      item.orderId = order.id;
      item.productDetailId = line.sku();
      item.unitPrice = order.prices[i];
      item.quantity = line.quantity();
      item.discountShare = order.discountShares[i];
      item.modifiedAt = order.time;
      items.add(item);
    }
    return items;
  }

  private static <R extends Row> R newRow(R row, long id, Instant time) {
    row.id = id;
    row.createdAt = time;
    return row;
  }

  /** The base class of the entities that have an id and a creation time. */
  @MappedSuperclass
  static class Row {
    @Id long id;

    @Column(updatable = false)
    Instant createdAt;
  }

  @Entity(name = "ordering_balance")
  static class Balance extends Row {
    long balance;
    Instant modifiedAt;
  }

  @Entity(name = "ordering_balance_history")
  static class BalanceHistory extends Row {
    long balanceId;
    @Nullable Long issuedCouponId;
    long amount;
    String transactionType = "USE";
  }

  @Entity(name = "ordering_product")
  static class Product extends Row {
    String brand;
    String name;
  }

  /** The columns of an option that only a product's page needs. */
  @Entity(name = "ShownOption")
  @Table(name = "ordering_product_details")
  static class ShownOption extends Row {
    long productId;
    String optionValue;
    long price;
    long stock;
    boolean onSale;
  }

  @Entity(name = "ordering_product_details")
  static class ProductDetails extends Row {
    @Column(updatable = false)
    long price;

    long stock;

    @Column(updatable = false)
    boolean onSale;

    Instant modifiedAt;
  }

  @Entity(name = "ordering_coupon")
  static class Coupon extends Row {
    @Column(updatable = false)
    long discountPrice;

    @Column(updatable = false)
    long validityMicros;

    long quantity;
    Instant modifiedAt;
  }

  @Entity(name = "ordering_issued_coupon")
  static class IssuedCoupon extends Row {
    @Column(updatable = false)
    long userId;

    @Column(updatable = false)
    long couponId;

    String status;
    @Nullable Instant usedAt;

    @Column(updatable = false)
    Instant expiredAt;
  }

  @Entity(name = "ordering_order")
  static class Order extends Row {
    long userId;
    long issuedCouponId;
    Instant orderDate;
    @Nullable Instant expiresAt;
    String status;
    long totalAmount;
    long discountAmount;
    long paymentAmount;
    long version = 1;
    Instant modifiedAt;

    @Column(insertable = false)
    @Nullable Instant shippedAt;
  }

  @Entity(name = "ordering_order_item")
  static class OrderItem extends Row {
    long orderId;
    long productDetailId;
    long unitPrice;
    long quantity;
    long discountShare;
    Instant modifiedAt;

    @Column(insertable = false)
    @Nullable Long shipped;
  }

  @Entity(name = "ordering_shipment_item")
  static class ShipmentItem extends Row {
    long shipmentId;
    long orderId;
    long orderItemId;
    long productDetailId;
    long quantity;
    String reference;
  }

  @Entity(name = "ordering_open_payment")
  static class OpenPayment extends Row {
    long orderId;
    String reference;
    @Nullable Instant checkAt;
    Instant modifiedAt;
  }

  @Entity(name = "ordering_refund")
  static class Refund extends Row {
    long orderId;
    long amount;
  }

  @Entity(name = "ordering_payment")
  static class Payment extends Row {
    long orderId;
    String status;
    long amount;
    @Nullable Instant paidAt;
    @Nullable String reference;
    Instant modifiedAt;
  }

  @Entity(name = "ordering_event")
  static class Event extends Row {
    long bucket;
    String type;
    long subjectId;
    long userId;
    long amount;
    long version = 1;

    void describe(String eventType, long subject, long user) {
      type = eventType;
      bucket = subject % EventRow.BUCKETS;
      subjectId = subject;
      userId = user;
    }
  }

  @Entity(name = "ordering_outside_payment")
  static class ProviderPayment extends Row {
    long orderId;
    @Nullable String reference;
    long received;
    boolean isRefused;
    Instant modifiedAt;
  }

  @Entity(name = "ordering_stock_adjustment")
  static class StockAdjustment extends Row {
    long productDetailId;
    long units;
    long orderId;
  }

  @Entity(name = Address.TABLE)
  static class OrderAddress {
    @Id long orderId;
    String name;
    String street;
    String city;
    String postcode;
    String country;
  }

  /** The row that the application inserts in a joined transaction. */
  @Entity(name = SimulatedApplicationTransaction.TABLE)
  static class Shipment {
    @Id long orderId;
  }

  @Embeddable
  record CommandKeyId(long scope, String command, String idempotencyKey) {}

  @Entity(name = "ordering_command_key")
  static class CommandKey {
    @EmbeddedId CommandKeyId id;
    String content;
    long resultId;
    Instant createdAt;
  }
}
