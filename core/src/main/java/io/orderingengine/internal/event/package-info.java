/**
 * The outbox: leases events, passes them to the handler, and then deletes them or schedules a
 * retry.
 */
@NullMarked
package io.orderingengine.internal.event;

import org.jspecify.annotations.NullMarked;
