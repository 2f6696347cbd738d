/** What the console does behind an application's older decorator or store. */
@NullMarked
package io.orderingengine.spring.console.internal.fallback;

import org.jspecify.annotations.NullMarked;
