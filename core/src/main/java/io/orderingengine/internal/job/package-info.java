/** The work that takes several commands, in the background or for a caller. */
@NullMarked
package io.orderingengine.internal.job;

import org.jspecify.annotations.NullMarked;
