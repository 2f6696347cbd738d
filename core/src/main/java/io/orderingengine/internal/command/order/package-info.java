/**
 * The commands on existing orders. Each names its rows and its idempotency key's arguments, and
 * calls one verb of the model; see {@code OrderOperation}.
 */
@NullMarked
package io.orderingengine.internal.command.order;

import org.jspecify.annotations.NullMarked;
