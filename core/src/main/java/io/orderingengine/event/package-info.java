/**
 * Events that notify other systems of committed changes. Events are written to a transactional
 * outbox and delivered at least once. {@link io.orderingengine.event.Events} describes the
 * guarantees.
 *
 * <pre>{@code
 * OrderingEngine engine =
 *     OrderingEngine.builder()
 *         .store(store)
 *         .eventDelivery(Delivery.to(event -> System.out.println(event.type())))
 *         .build();
 * }</pre>
 */
@NullMarked
package io.orderingengine.event;

import org.jspecify.annotations.NullMarked;
