/** The actions that ship, exchange, pay, correct or cancel an order. */
@NullMarked
package io.orderingengine.spring.console.internal.orderaction;

import org.jspecify.annotations.NullMarked;
