/**
 * Example integrations for Adyen and Toss Payments. Each class is self-contained, and can be copied
 * on its own.
 */
@NullMarked
package io.orderingengine.examples.providers;

import org.jspecify.annotations.NullMarked;
