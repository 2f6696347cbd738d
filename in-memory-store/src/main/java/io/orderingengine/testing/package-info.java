/**
 * A testing kit for applications: a real in-memory engine with fixtures, a settable clock, fault
 * injection and concurrency tests. Start with {@link io.orderingengine.testing.TestShop}, or with
 * {@link io.orderingengine.testing.OrderingEngineExtension} in JUnit.
 *
 * <pre>{@code
 * try (TestShop shop = TestShop.open()) {
 *   User ada = shop.user("Ada", 50_000); // opening balance
 *   ProductOption mug = shop.product("Mug", 4_000, 5); // price and stock
 *
 *   shop.engine().orders().place(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow();
 *
 *   assertEquals(46_000, shop.balance(ada));
 *   assertEquals(4, shop.stock(mug));
 * }
 * }</pre>
 */
@NullMarked
package io.orderingengine.testing;

import org.jspecify.annotations.NullMarked;
