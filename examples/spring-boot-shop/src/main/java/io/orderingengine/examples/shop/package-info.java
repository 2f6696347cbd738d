/** A Spring Boot web shop: a storefront at {@code /store}, and a live sale on a single page. */
@NullMarked
package io.orderingengine.examples.shop;

import org.jspecify.annotations.NullMarked;
