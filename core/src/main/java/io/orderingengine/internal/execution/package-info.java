/** Runs commands: reads their rows, decides, commits, and retries within limits. */
@NullMarked
package io.orderingengine.internal.execution;

import org.jspecify.annotations.NullMarked;
