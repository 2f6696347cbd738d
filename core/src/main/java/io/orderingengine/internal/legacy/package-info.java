/**
 * Adapters from the deprecated payment calls to the ledger. Only the engine's constructor knows
 * them.
 */
@NullMarked
package io.orderingengine.internal.legacy;

import org.jspecify.annotations.NullMarked;
