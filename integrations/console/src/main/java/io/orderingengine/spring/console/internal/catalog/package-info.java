/** Products, stock and coupons. */
@NullMarked
package io.orderingengine.spring.console.internal.catalog;

import org.jspecify.annotations.NullMarked;
