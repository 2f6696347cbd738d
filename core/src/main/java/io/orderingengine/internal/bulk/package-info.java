/** Turns the items of bulk jobs into the commands of their subjects. */
@NullMarked
package io.orderingengine.internal.bulk;

import org.jspecify.annotations.NullMarked;
