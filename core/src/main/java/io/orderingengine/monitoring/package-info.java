/**
 * A listener for collecting metrics, such as the result and latency of each command.
 *
 * <pre>{@code
 * EngineListener listener =
 *     new EngineListener() {
 *       public void commandEnded(EndedCommand command) {
 *         System.out.println(command.kind() + " " + command.result() + " " + command.time());
 *       }
 *     };
 * OrderingEngine engine = OrderingEngine.builder().store(store).listener(listener).build();
 * }</pre>
 */
@NullMarked
package io.orderingengine.monitoring;

import org.jspecify.annotations.NullMarked;
