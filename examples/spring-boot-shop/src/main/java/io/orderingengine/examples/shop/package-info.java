/**
 * A web shop on Spring Boot. Read {@code checkout.CheckoutFlow} first, and then {@code
 * storefront.Pricing} and {@code storefront.CheckoutController}.
 */
@NullMarked
package io.orderingengine.examples.shop;

import org.jspecify.annotations.NullMarked;
