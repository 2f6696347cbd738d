/**
 * An in-memory store, for tests and for shops that do not need to keep data after the process
 * exits.
 *
 * <pre>{@code
 * try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
 *   User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();
 * }
 * }</pre>
 */
@NullMarked
package io.orderingengine.memory;

import org.jspecify.annotations.NullMarked;
