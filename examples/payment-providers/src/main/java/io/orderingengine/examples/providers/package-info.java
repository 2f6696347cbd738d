/** Payment providers. Each class is complete, and can be copied without the other. */
@NullMarked
package io.orderingengine.examples.providers;

import org.jspecify.annotations.NullMarked;
