/** The command that places an order. */
@NullMarked
package io.orderingengine.internal.command.checkout;

import org.jspecify.annotations.NullMarked;
