/**
 * The engine's commands. Each command declares the rows that it needs, and decides with a pure
 * function that has no access to the store.
 */
@NullMarked
package io.orderingengine.internal.command;

import org.jspecify.annotations.NullMarked;
