/** Audits, event deliveries and the engine's activity. */
@NullMarked
package io.orderingengine.spring.console.internal.operations;

import org.jspecify.annotations.NullMarked;
