/** The queries that combine and convert reads of the store. */
@NullMarked
package io.orderingengine.internal.query;

import org.jspecify.annotations.NullMarked;
