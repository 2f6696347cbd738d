/** Keeps one locked, damaged or hanging item from stopping a background loop. */
@NullMarked
package io.orderingengine.internal.isolation;

import org.jspecify.annotations.NullMarked;
