/** A single-page Spring Boot web shop that demonstrates the engine's features. */
@NullMarked
package io.orderingengine.examples.shop;

import org.jspecify.annotations.NullMarked;
