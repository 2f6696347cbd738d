/**
 * Adapters from the deprecated payment API to the ledger. Only the engine's constructor depends on
 * this package.
 */
@NullMarked
package io.orderingengine.internal.legacy;

import org.jspecify.annotations.NullMarked;
