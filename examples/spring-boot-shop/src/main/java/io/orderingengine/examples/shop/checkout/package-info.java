/** Turns the cart of a web session into one order. This package does not use Spring. */
@NullMarked
package io.orderingengine.examples.shop.checkout;

import org.jspecify.annotations.NullMarked;
