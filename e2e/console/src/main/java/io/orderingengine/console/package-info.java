/** The console's browser tests. */
package io.orderingengine.console;
