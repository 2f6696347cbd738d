/** Runs commands and queries, and knows no subject. The gateways are its entry points. */
@NullMarked
package io.orderingengine.internal.engine;

import org.jspecify.annotations.NullMarked;
