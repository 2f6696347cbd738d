/** Measures the example shop in a rush over HTTP; {@code benchmarks/http-rush} runs it. */
@NullMarked
package io.orderingengine.httprush;

import org.jspecify.annotations.NullMarked;
