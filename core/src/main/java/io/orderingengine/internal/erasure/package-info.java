/** Erases a user, together with the texts of her orders and her balance. */
@NullMarked
package io.orderingengine.internal.erasure;

import org.jspecify.annotations.NullMarked;
