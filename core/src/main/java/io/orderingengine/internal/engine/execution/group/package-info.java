/** Group commit: the queue and its overload rules, the commit threads, and locked rows. */
@NullMarked
package io.orderingengine.internal.engine.execution.group;

import org.jspecify.annotations.NullMarked;
