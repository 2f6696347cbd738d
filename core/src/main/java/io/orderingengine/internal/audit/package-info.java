/** The audit, which checks that all stored rows are consistent with each other. */
@NullMarked
package io.orderingengine.internal.audit;

import org.jspecify.annotations.NullMarked;
