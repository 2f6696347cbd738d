/** The operator's console: pages about the running shop, built without a UI framework. */
@NullMarked
package io.orderingengine.spring.console;

import org.jspecify.annotations.NullMarked;
