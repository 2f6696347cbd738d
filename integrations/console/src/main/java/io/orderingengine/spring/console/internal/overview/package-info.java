/** The home page. */
@NullMarked
package io.orderingengine.spring.console.internal.overview;

import org.jspecify.annotations.NullMarked;
