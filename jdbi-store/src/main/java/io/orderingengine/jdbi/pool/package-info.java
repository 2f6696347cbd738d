/**
 * Inspects the application's data source, and manages the connections that stores borrow from it.
 */
@NullMarked
package io.orderingengine.jdbi.pool;

import org.jspecify.annotations.NullMarked;
