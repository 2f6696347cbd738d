/** The checkout command, and the aggregate that applies all later changes to an order. */
@NullMarked
package io.orderingengine.internal.command.order;

import org.jspecify.annotations.NullMarked;
