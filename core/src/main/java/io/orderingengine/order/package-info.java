/**
 * Orders and their lifecycle: checkout, payment from a prepaid balance, shipment, cancellation and
 * refunds.
 *
 * <p>Describe the cart with a {@link io.orderingengine.order.Checkout}, and pass it to {@link
 * io.orderingengine.order.Orders}. The {@code checkout} method creates an order and pays it from
 * the user's balance. The {@code place} method creates an order that is paid later, for example by
 * card through {@link io.orderingengine.payment.Payments}.
 *
 * <pre>{@code
 * Checkout cart = Checkout.by(userId).item(optionId, 2).addFee(Money.of(500));
 * Order order = engine.orders().place(cart, "cart-17").orElseThrow();
 * engine.orders().ship(order.id(), NewShipment.ofRest(), parcelId).orElseThrow();
 *
 * // The customer returns one unit.
 * NewRefund returned = NewRefund.empty().item(ReturnedItem.toStock(optionId, 1));
 * String key = order.id() + "/return-1";
 * Refund refund = engine.orders().grantRefund(order.id(), returned, key).orElseThrow();
 * }</pre>
 */
@CheckReturnValue
@NullMarked
package io.orderingengine.order;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
