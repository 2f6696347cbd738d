/** Soak tests: long runs against database servers that are killed, disconnected and frozen. */
@NullMarked
package io.orderingengine.soak;

import org.jspecify.annotations.NullMarked;
