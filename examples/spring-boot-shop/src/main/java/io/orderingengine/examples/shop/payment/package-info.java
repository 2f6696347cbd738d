/** Sends customers to the payment provider. */
@NullMarked
package io.orderingengine.examples.shop.payment;

import org.jspecify.annotations.NullMarked;
