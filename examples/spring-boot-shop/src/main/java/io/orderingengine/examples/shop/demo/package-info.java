/**
 * Everything fake or unprotected: sample data, a login without a password, a fake payment provider,
 * and a live sale with an open API. <b>Delete this package before you sell.</b> No other package
 * depends on it, and its resources, in the folder {@code demo}, have no effect without it.
 */
@NullMarked
package io.orderingengine.examples.shop.demo;

import org.jspecify.annotations.NullMarked;
