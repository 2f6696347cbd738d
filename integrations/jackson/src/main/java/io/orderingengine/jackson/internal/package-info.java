/** The mix-ins that this library shares with the Spring Boot starter. Not public API. */
@NullMarked
package io.orderingengine.jackson.internal;

import org.jspecify.annotations.NullMarked;
