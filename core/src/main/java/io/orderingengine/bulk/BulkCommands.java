package io.orderingengine.bulk;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.SkuNotFound;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.Users;
import io.orderingengine.value.Money;

/**
 * Creates the command for one item of a {@linkplain io.orderingengine.OrderingEngine#inBulk bulk
 * job}. Each command has the rules, rejections, events and keys of the single call that it names.
 * For a stock feed, use {@link Catalog#setStockLevels}. Thread-safe.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface BulkCommands extends BulkShipping {
  /** Adds a product, like {@link Catalog#add(NewProduct, String)}. */
  BulkCommand<Product> addProduct(NewProduct product, String key);

  /** Sets a price, like {@link Catalog#changePrice}. A job sets only one price for an option. */
  BulkCommand<ProductOption> changePrice(ProductOptionId id, Money price);

  /**
   * Sets the price of the option with exactly this external id. An unknown id is rejected with
   * {@link SkuNotFound}.
   */
  BulkCommand<ProductOption> changePriceBySku(String sku, Money price);

  /** Registers a user, like {@link Users#register(NewUser, String)}. */
  BulkCommand<User> registerUser(NewUser user, String key);

  /** Issues a coupon, like {@link Coupons#issue(CouponId, UserId, String)}. */
  BulkCommand<IssuedCoupon> issueCoupon(CouponId couponId, UserId userId, String key);

  /** Records a payment event, like {@link Payments#record}. */
  BulkCommand<Order> recordPayment(OrderId orderId, PaymentEvent event);

  /** Records a bank transfer, like {@link Payments#recordTransfer}. */
  BulkCommand<Order> recordTransfer(OrderId orderId, String reference, Money amount);
}
