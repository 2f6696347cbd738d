/**
 * Delivers outbox events: leases them, passes them to the handler, and then deletes them or
 * schedules a retry.
 */
@NullMarked
package io.orderingengine.internal.delivery;

import org.jspecify.annotations.NullMarked;
