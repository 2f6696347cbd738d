/** The entry points through which all commands and queries reach an execution. */
@NullMarked
package io.orderingengine.internal.gateway;

import org.jspecify.annotations.NullMarked;
