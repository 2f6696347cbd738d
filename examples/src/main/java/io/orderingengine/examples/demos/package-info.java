/** Two demos, a flash sale and a replay of retail invoices, and their shared helpers. */
@NullMarked
package io.orderingengine.examples.demos;

import org.jspecify.annotations.NullMarked;
