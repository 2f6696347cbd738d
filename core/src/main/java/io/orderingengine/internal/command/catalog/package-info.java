/** Commands on products and their options. */
@NullMarked
package io.orderingengine.internal.command.catalog;

import org.jspecify.annotations.NullMarked;
