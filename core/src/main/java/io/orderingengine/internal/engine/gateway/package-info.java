/** The entry points through which all commands and queries reach an execution. */
@NullMarked
package io.orderingengine.internal.engine.gateway;

import org.jspecify.annotations.NullMarked;
