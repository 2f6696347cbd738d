package io.orderingengine.order;

import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.check.CanIgnoreReturnValue;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Checkout and order management for the shop. For calls on behalf of a user, who must not see other
 * users' orders, use {@link #forUser}. Each command is atomic. Thread-safe.
 *
 * <p>A method with an idempotency key may also be rejected with {@link KeyReused}, which is checked
 * first, or directly after {@link OrderNotFound}.
 */
public interface Orders {
  /**
   * Places an order and pays it from the user's balance, in one step.
   *
   * <p>Rejections, in the order in which they are checked: {@link UserNotFound}, {@link
   * ExternalIdTaken}; for each item {@link ProductOptionNotFound}, {@link NotForSale}, {@link
   * OutOfStock}; {@link CustomerLimitReached}, {@link AmountOutOfRange}, {@link TotalChanged},
   * {@link IssuedCouponNotFound}, {@link CouponAlreadyUsed}, {@link CouponExpired}, {@link
   * BelowMinimumOrder}, {@link PaymentAmountChanged}, {@link RemainderUnpaid}, {@link
   * InsufficientBalance}.
   *
   * @throws InvalidArgumentException if the checkout has no items, or fails {@link
   *     Checkout#validate}
   */
  Outcome<Order> checkout(Checkout checkout);

  /** {@link #checkout(Checkout)} under an idempotency key. */
  Outcome<Order> checkout(Checkout checkout, String key);

  /**
   * {@link #checkout(Checkout)} without blocking the caller. An invalid argument is thrown at once;
   * any later failure completes the stage, and so does a failure of {@link Checkout#validate}.
   *
   * @throws UnsupportedOperationException if the store joins the transaction of the calling thread
   */
  CompletionStage<Outcome<Order>> checkoutAsync(Checkout checkout);

  /** {@link #checkoutAsync(Checkout)} under an idempotency key. */
  CompletionStage<Outcome<Order>> checkoutAsync(Checkout checkout, String key);

  /**
   * Places an order to be paid later. Stock and coupon are reserved at once. If the order is not
   * paid in time, {@code engine.maintenance()} releases them.
   *
   * <p>Rejections: those of {@link #checkout(Checkout)} except {@link RemainderUnpaid}; {@link
   * InsufficientBalance} only if a part is taken {@linkplain Checkout#fromBalance from the
   * balance}.
   */
  Outcome<Order> place(Checkout checkout);

  /** {@link #place} under an idempotency key, which must not have been used for a checkout. */
  Outcome<Order> place(Checkout checkout, String key);

  /**
   * Pays a placed order entirely from its user's balance, unless it has expired. If a provider has
   * already paid a part, the balance pays that part too, and the provider's money becomes a pending
   * refund. To take only the {@linkplain Order#toPay amount due}, use {@link #payFromBalance}.
   *
   * <p>For a paid order whose money was taken back, such as by a chargeback, it takes the
   * {@linkplain Order#toPay amount due}; the balance gets that back first if the money returns.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotPayable}, {@link InsufficientBalance}.
   */
  Outcome<Order> pay(OrderId orderId);

  /** {@link #pay(OrderId)} under an idempotency key. */
  Outcome<Order> pay(OrderId orderId, String key);

  /**
   * Sets which part of a placed order its user's balance pays, such as points that are chosen on
   * the payment page. It takes the place of the part that the balance has paid so far, so repeating
   * the call changes nothing, and zero gives all back. {@link Order#toPay} is the rest; once there
   * is none, the order is paid. A card payment for the earlier rest may still be under way, so
   * report each payment with its amount.
   *
   * <p>Once the order was {@linkplain #acceptUnpaid accepted}, the part cannot be lowered. For a
   * paid order with an amount due, the call does the same as {@link #pay}, and the amount must
   * cover all that is due.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotPayable}, {@link AlreadyAccepted}, {@link WrongPaymentAmount}, {@link InsufficientBalance},
   * {@link AmountOutOfRange}.
   *
   * @param amount zero or more; what exceeds the payment stays in the balance
   */
  Outcome<Order> payFromBalance(OrderId orderId, Money amount);

  /**
   * Records that a placed order was paid outside the engine, such as by card. No balance changes.
   * Call it for every confirmation from the payment provider: repeating a reference for the same
   * order changes nothing and returns the order in its current state. Expired orders can still be
   * paid this way until {@code engine.maintenance()} cancels them.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}; {@link
   * KeyReused}, if the reference was used for another order; {@link NotPayable}, which says how
   * much the application must return to the payer.
   *
   * @param reference the provider's id of a payment of all that is {@linkplain Order#toPay to pay};
   *     1 to 255 characters, unique among all providers
   * @deprecated Use {@code engine.payments().record(orderId, PaymentEvent.received(...))}.
   */
  @Deprecated
  Outcome<Order> confirmPayment(OrderId orderId, String reference);

  /**
   * {@link #confirmPayment(OrderId, String)}, if the provider reports how much was paid. May also
   * be rejected with {@link WrongPaymentAmount}, which is checked last. The reference is then still
   * unused, unless the engine remembers {@link Repayments}: confirm it again when the provider
   * reports the whole amount.
   *
   * @param amount all that was paid under this reference, zero or more
   * @deprecated Use {@code engine.payments().record(orderId, PaymentEvent.received(...))}.
   */
  @Deprecated
  Outcome<Order> confirmPayment(OrderId orderId, String reference, Money amount);

  /**
   * Records a payment from outside the engine, whatever its amount and however late it arrives. If
   * it is too little, the order waits for the rest until it expires; if it is enough, the order is
   * paid. Money that is too much, too late or a second payment becomes one of the {@link
   * Repayments} at once. So the outcome is accepted also if the money must go back, and a
   * transaction around the call can be committed. Repeating it, or reporting less than before,
   * changes nothing.
   *
   * <p>Rejections: {@link OrderNotFound}; {@link KeyReused}, if the reference was used for another
   * order.
   *
   * @param reference the provider's id of the payment, 1 to 255 characters, unique among all
   *     providers
   * @param amount all that has come under this reference so far, zero or more
   * @throws IllegalStateException if the engine was built without {@code repayments(true)}
   * @deprecated Use {@code engine.payments().record(orderId, PaymentEvent.received(...))}.
   */
  @Deprecated
  Outcome<Order> reportPayment(OrderId orderId, String reference, Money amount);

  /**
   * Refunds individual units of a paid order. Each unit returns what was paid for it, so all
   * refunds of an order add up to its payment. The balance's part goes back at once; the provider's
   * part becomes a refund that {@code engine.payments()} owes. The coupon stays used until the
   * order is cancelled, or {@link #returnCoupon} gives it back. The shop can {@linkplain
   * ReturnedItem#keep keep} a part, such as for the return label.
   *
   * <p>If the order was {@linkplain #acceptUnpaid accepted unpaid} and is not paid yet, the refund
   * lowers the {@linkplain Order#toPay amount due} instead. Once nothing is due, the order is paid.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotRefundable}, {@link TooManyReturned}, {@link AmountOutOfRange}.
   *
   * @param items at least one
   */
  Outcome<Refund> refundItems(OrderId orderId, List<ReturnedItem> items);

  /**
   * {@link #refundItems(OrderId, List)} under an idempotency key. Always use a key if the
   * application returns the money: after a crash, a retry returns the same {@link Refund}.
   */
  Outcome<Refund> refundItems(OrderId orderId, List<ReturnedItem> items, String key);

  /**
   * Refunds an amount of a paid order without taking back units, such as the fee, or as a gesture
   * of goodwill. If units come back later, all refunds together are at most the payment. Like
   * {@link #refundItems}, it lowers the amount due of an order that was accepted unpaid.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotRefundable}, {@link TooMuchRefunded}, {@link AmountOutOfRange}.
   *
   * @param amount above zero
   */
  Outcome<Refund> refund(OrderId orderId, Money amount);

  /** {@link #refund(OrderId, Money)} under an idempotency key. */
  Outcome<Refund> refund(OrderId orderId, Money amount, String key);

  /**
   * Cancels an order, paid or not, and returns its stock, its coupon and the money that is not
   * refunded yet. The provider's part becomes a refund that {@code engine.payments()} owes.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotCancellable}, {@link AlreadyShipped}, {@link AmountOutOfRange}.
   */
  Outcome<Order> cancel(OrderId orderId);

  /**
   * {@link #cancel(OrderId)} under an idempotency key. Always use a key if the application returns
   * the money: after a crash, a retry returns the order again.
   */
  Outcome<Order> cancel(OrderId orderId, String key);

  /**
   * Cancels an order if it is still unpaid, for example because the customer has abandoned it. If
   * it was paid in the meantime, the order stays paid; a partial payment becomes a pending refund.
   * Do not call it when a card is declined, if the customer can try another one.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotCancellable}, {@link AlreadyShipped}, {@link AmountOutOfRange}.
   *
   * @deprecated Use {@code ifVersion(order.version()).cancel(order.id())}.
   */
  @Deprecated
  Outcome<Order> cancelUnpaid(OrderId orderId);

  /**
   * Accepts a placed order that is paid after it was shipped: on delivery, by invoice, or by a card
   * that is charged when the parcel leaves. It does not expire any more, and {@linkplain
   * OrderState#AWAITING_SHIPMENT awaits shipment}. Pay it as any other; if the customer refuses the
   * parcel, {@link #returnUnpaid} takes all of it back. For an order that is paid or was accepted
   * before, the call changes nothing.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotPayable}.
   */
  Outcome<Order> acceptUnpaid(OrderId orderId);

  /**
   * Records that an order was shipped, which is paid or was {@linkplain #acceptUnpaid accepted
   * unpaid}. From now on a paid order cannot be cancelled; {@link #refundItems} takes back what is
   * returned. Shipping it again changes nothing.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotShippable}.
   */
  Outcome<Order> ship(OrderId orderId);

  /**
   * Takes back a parcel that was shipped before it was paid, because the customer has refused it.
   * The order is cancelled, and its stock, its coupon and what the balance has paid come back. If a
   * payment has arrived in the meantime, the order stays paid.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotCancellable}, {@link AmountOutOfRange}.
   */
  Outcome<Order> returnUnpaid(OrderId orderId);

  /**
   * Gives the customer back the coupon of a shipped order, once all units were {@linkplain
   * #refundItems refunded}. The customer can use it until it expires, and the order no longer names
   * it. Repeating the call changes nothing, even if the coupon was used again since. An order
   * without a coupon stays as it is.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * NotReturned}.
   */
  Outcome<Order> returnCoupon(OrderId orderId);

  /**
   * Cancels placed orders that were not paid in time, oldest first. Call it every few minutes, from
   * any number of processes. It commits in batches of up to 100: if a call fails, earlier batches
   * stay cancelled. Inside a transaction of the application it cancels one batch.
   *
   * @param max the maximum number of orders to cancel, 1 to 1,000
   * @return the number of cancelled orders; call again until it is 0
   * @deprecated Use {@code engine.maintenance()}.
   */
  @Deprecated
  @CanIgnoreReturnValue
  int expireUnpaid(int max);

  /** The order with this id. */
  Optional<Order> find(OrderId orderId);

  /** The order with this external id. */
  Optional<Order> findByExternalId(String externalId);

  /**
   * Returns the order for which any event of this provider payment was recorded, even if the
   * payment was too small, late or a duplicate. It does not find a payment that the deprecated
   * {@code confirmPayment} has rejected.
   *
   * @param reference the provider's id of the payment, 1 to 255 characters
   */
  Optional<Order> findByPaymentReference(String reference);

  /**
   * Returns one page of all orders in a status, ordered by creation time.
   *
   * @deprecated Use {@link #page(OrderQuery, PageRequest)}.
   */
  @Deprecated
  Page<Order> page(OrderStatus status, PageRequest request);

  /**
   * Returns one page of the orders that match a query, ordered by creation time.
   *
   * <p>Indexes find the orders of a user, an option or a coupon, and those that await payment or
   * shipment. A query for another state alone, if few orders are in it, may scan all paid or all
   * cancelled orders of its time range.
   */
  default Page<Order> page(OrderQuery query, PageRequest request) {
    throw new UnsupportedOperationException("these orders cannot be queried");
  }

  /**
   * Counts the orders that match a query, up to a limit. It reads each order that it counts.
   *
   * @param max the number at which to stop, 1 to 100,000
   * @return the number of orders, or {@code max} if there are at least that many
   */
  default int count(OrderQuery query, int max) {
    throw new UnsupportedOperationException("these orders cannot be counted");
  }

  /**
   * Returns a view whose commands change an order only if it has this {@linkplain Order#version
   * version}, such as the one that an operator was shown. Otherwise they are rejected with {@link
   * OrderChanged}, which is checked after {@link OrderNotFound} and the idempotency key. The view
   * cannot place orders: it throws an {@link IllegalStateException}.
   *
   * <pre>{@code
   * engine.orders().ifVersion(shown.version()).withReason("ticket 4711").cancel(shown.id());
   * }</pre>
   */
  default Orders ifVersion(long version) {
    throw new UnsupportedOperationException("these orders have no conditional commands");
  }

  /**
   * Returns a view whose commands store a reason with their change, such as the operator and a
   * ticket. A command that changes nothing stores no reason.
   *
   * @param reason 1 to 255 characters
   */
  default Orders withReason(String reason) {
    throw new UnsupportedOperationException("these orders cannot store reasons");
  }

  /**
   * Returns a view in which {@link #cancel} and {@link #returnUnpaid} do not put the order's units
   * back into stock, because they are missing or damaged. For refunds, each {@link ReturnedItem}
   * decides that itself.
   *
   * <p>While an option has a {@linkplain io.orderingengine.catalog.StockLevel#shortage shortage},
   * these units are taken to be the missing ones. If others were damaged too, count again.
   */
  default Orders withoutRestocking() {
    throw new UnsupportedOperationException("these orders always restock");
  }

  /** Returns the reasons that were stored with an order's changes, oldest first. */
  default List<OrderReason> reasons(OrderId orderId) {
    throw new UnsupportedOperationException("these orders cannot store reasons");
  }

  /** Returns the orders of one user, for calls on behalf of that user. */
  UserOrders forUser(UserId userId);
}
