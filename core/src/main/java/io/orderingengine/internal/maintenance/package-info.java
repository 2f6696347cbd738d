/**
 * The background tasks and their threads. The root package depends on this package, so this package
 * does not use the public maintenance types; {@code EngineMaintenance} adapts it to them.
 */
@NullMarked
package io.orderingengine.internal.maintenance;

import org.jspecify.annotations.NullMarked;
