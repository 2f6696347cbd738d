/** Lists of orders, their export, bulk actions and packing slips. */
@NullMarked
package io.orderingengine.spring.console.internal.orderlist;

import org.jspecify.annotations.NullMarked;
