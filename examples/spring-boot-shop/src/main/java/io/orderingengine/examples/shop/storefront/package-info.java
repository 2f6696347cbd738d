/** The pages that customers see. */
@NullMarked
package io.orderingengine.examples.shop.storefront;

import org.jspecify.annotations.NullMarked;
