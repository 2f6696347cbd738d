/** What all pages and forms show of an order. */
@NullMarked
package io.orderingengine.spring.console.internal.order;

import org.jspecify.annotations.NullMarked;
