/**
 * What a command is: it declares the rows that it needs, and decides with a pure function of its
 * {@code DecisionContext}, without access to the store.
 */
@NullMarked
package io.orderingengine.internal.engine.command;

import org.jspecify.annotations.NullMarked;
