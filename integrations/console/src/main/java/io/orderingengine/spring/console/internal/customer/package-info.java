/** A customer's page and credit. */
@NullMarked
package io.orderingengine.spring.console.internal.customer;

import org.jspecify.annotations.NullMarked;
