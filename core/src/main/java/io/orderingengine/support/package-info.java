/**
 * Argument checks and small utilities for all packages and for the other modules of this project.
 * Not part of the public API.
 */
@NullMarked
package io.orderingengine.support;

import org.jspecify.annotations.NullMarked;
