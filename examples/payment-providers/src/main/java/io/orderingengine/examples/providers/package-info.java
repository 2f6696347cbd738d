/**
 * Example integrations for Adyen, Toss Payments and top-ups through Stripe. Each class is
 * self-contained, and can be copied on its own.
 */
@NullMarked
package io.orderingengine.examples.providers;

import org.jspecify.annotations.NullMarked;
