/** An order's provider payments, and the refunds that are owed through them. */
@NullMarked
package io.orderingengine.internal.command.ledger;

import org.jspecify.annotations.NullMarked;
