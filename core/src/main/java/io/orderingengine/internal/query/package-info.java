/** The queries that combine several reads of the store. */
@NullMarked
package io.orderingengine.internal.query;

import org.jspecify.annotations.NullMarked;
