/** Payments through Stripe: see {@link io.orderingengine.stripe.StripePayments}. */
@NullMarked
package io.orderingengine.stripe;

import org.jspecify.annotations.NullMarked;
