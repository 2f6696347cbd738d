/** How an action is shown, reviewed, run once and logged. */
@NullMarked
package io.orderingengine.spring.console.internal.action;

import org.jspecify.annotations.NullMarked;
