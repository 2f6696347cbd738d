/**
 * Spring Boot auto-configuration. The starter creates an {@link io.orderingengine.OrderingEngine}
 * bean on the application's {@code DataSource}, configured by the {@code ordering-engine.*}
 * properties. Commands join Spring's transactions. Inject the engine like any other bean:
 *
 * <pre>{@code
 * class CheckoutService {
 *   private final OrderingEngine engine;
 *
 *   CheckoutService(OrderingEngine engine) {
 *     this.engine = engine;
 *   }
 *
 *   Order buy(Checkout cart, String idempotencyKey) {
 *     return engine.orders().place(cart, idempotencyKey).orElseThrow();
 *   }
 * }
 * }</pre>
 *
 * <p>One artifact supports Spring Boot 3.4, 3.5 and 4. The starter is compiled against 3.5. It
 * references Spring classes that moved in later versions only by name or from separate nested
 * configurations.
 */
@NullMarked
package io.orderingengine.spring;

import org.jspecify.annotations.NullMarked;
