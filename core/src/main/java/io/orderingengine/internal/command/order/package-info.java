/** The checkout, and the aggregate that makes every later change to an order. */
@NullMarked
package io.orderingengine.internal.command.order;

import org.jspecify.annotations.NullMarked;
