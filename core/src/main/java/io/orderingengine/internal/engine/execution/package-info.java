/** Runs commands: reads their rows, decides, commits, and retries within limits. */
@NullMarked
package io.orderingengine.internal.engine.execution;

import org.jspecify.annotations.NullMarked;
