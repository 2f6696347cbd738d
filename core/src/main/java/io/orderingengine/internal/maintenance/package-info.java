/**
 * The background tasks and their threads. To avoid a package cycle, this package does not use the
 * public maintenance types of the root package; {@code EngineMaintenance} maps between the two.
 */
@NullMarked
package io.orderingengine.internal.maintenance;

import org.jspecify.annotations.NullMarked;
