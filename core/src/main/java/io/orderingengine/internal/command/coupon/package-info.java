/** Commands on coupons. */
@NullMarked
package io.orderingengine.internal.command.coupon;

import org.jspecify.annotations.NullMarked;
