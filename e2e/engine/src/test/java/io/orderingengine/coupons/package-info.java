/** Random trade with coupons for certain products, checked against independent books. */
package io.orderingengine.coupons;
