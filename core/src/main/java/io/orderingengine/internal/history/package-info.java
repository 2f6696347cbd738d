/** Derives an order's history and the shop's totals from stored rows. Start with {@code Replay}. */
@NullMarked
package io.orderingengine.internal.history;

import org.jspecify.annotations.NullMarked;
