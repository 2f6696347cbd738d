/** One order's page. */
@NullMarked
package io.orderingengine.spring.console.internal.orderpage;

import org.jspecify.annotations.NullMarked;
