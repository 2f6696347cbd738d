/**
 * The entry point of the Ordering Engine, a library that manages a shop's stock, coupons, prepaid
 * balances, orders, payments and refunds in the application's own database.
 *
 * <p>Create one {@link io.orderingengine.OrderingEngine} and share it among all threads. This
 * example uses the in-memory store; in production, use {@code JdbiStore} with a SQL database.
 *
 * <pre>{@code
 * try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
 *   User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();
 *   NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), 5);
 *   Product mug = engine.catalog().add(mugs).orElseThrow();
 *
 *   // Reserve the stock. A retry with the same idempotency key returns the same order.
 *   Checkout cart = Checkout.by(ada.id()).item(mug.option("red").id(), 2);
 *   Order order = engine.orders().place(cart, "cart-17").orElseThrow();
 *
 *   // Record the payment when the payment provider's webhook arrives.
 *   PaymentEvent payment = PaymentEvent.received("pi_1", Money.of(8_000));
 *   engine.payments().record(order.id(), payment).orElseThrow();
 * }
 * }</pre>
 *
 * <p>A method that changes data is called a <em>command</em>. A command returns an {@link
 * io.orderingengine.value.Outcome}, which contains either the result or a {@link
 * io.orderingengine.value.Rejection}, such as "out of stock".
 *
 * <p>Only the engine implements {@code OrderingEngine} and the interfaces that it returns, so any
 * version may add methods to them. Result records and a store's rows may gain components: read them
 * through their accessors, not with record patterns.
 *
 * <h2>Where to start</h2>
 *
 * <ul>
 *   <li>{@link io.orderingengine.OrderingEngineBuilder}: the engine's settings.
 *   <li>{@link io.orderingengine.user.Users}: customers.
 *   <li>{@link io.orderingengine.catalog.Catalog}: products, prices and stock.
 *   <li>{@link io.orderingengine.order.Orders}: checkout, shipment, cancellation and refunds.
 *   <li>{@link io.orderingengine.payment.Payments}: provider payments and their webhooks.
 *   <li>{@link io.orderingengine.balance.Balances}: prepaid balances.
 *   <li>{@link io.orderingengine.coupon.Coupons}: coupons.
 *   <li>{@link io.orderingengine.event.Events}: the transactional outbox for other systems.
 *   <li>{@link io.orderingengine.Maintenance}: background tasks, such as order expiry.
 * </ul>
 */
@NullMarked
package io.orderingengine;

import org.jspecify.annotations.NullMarked;
