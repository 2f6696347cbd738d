/** Random trade with carts that replace orders, checked against independent books. */
package io.orderingengine.replacing;
