/**
 * A storefront to copy. Read {@code Cart}, {@code Pricing}, {@code Carts} and {@code MyOrders}
 * first: they hold the logic, and the controllers only call them. The application supplies two
 * beans, a {@code CardProvider} and a {@code Pricing}.
 */
@NullMarked
package io.orderingengine.examples.shop.storefront;

import org.jspecify.annotations.NullMarked;
