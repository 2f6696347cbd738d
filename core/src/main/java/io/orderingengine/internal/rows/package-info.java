/**
 * The rows of one decision, and the edits that both the commands and the order's mapper make: of a
 * stock, a balance, a coupon and a purchase limit.
 */
@NullMarked
package io.orderingengine.internal.rows;

import org.jspecify.annotations.NullMarked;
