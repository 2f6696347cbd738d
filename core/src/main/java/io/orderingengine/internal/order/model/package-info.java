/**
 * The rules of an order, without storage. Start with {@code SalesOrder}, whose methods are the
 * business's verbs. {@code OrderFacts} is an order's state at one moment, and {@code Effects} names
 * what a change means for the stock, the coupon and the balance. {@code CartPrice} prices a cart.
 */
@NullMarked
package io.orderingengine.internal.order.model;

import org.jspecify.annotations.NullMarked;
