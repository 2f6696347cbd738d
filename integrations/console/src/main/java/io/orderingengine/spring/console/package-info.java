/**
 * A web console in which operators monitor a shop and correct orders, prices, stock and refunds. It
 * requires Spring MVC and uses no UI framework. Enable it with these properties, and then open
 * {@code /ordering-engine}:
 *
 * <pre>{@code
 * ordering-engine.console=true
 * ordering-engine.console-currency=USD
 * }</pre>
 *
 * <p>Access always requires a role, by default {@code ADMIN}.
 */
@NullMarked
package io.orderingengine.spring.console;

import org.jspecify.annotations.NullMarked;
