/** The form that edits an order, and the edits on its page. */
@NullMarked
package io.orderingengine.spring.console.internal.orderedit;

import org.jspecify.annotations.NullMarked;
