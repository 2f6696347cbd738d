/** Users, and the limits that every change of their balances must keep. */
@NullMarked
package io.orderingengine.internal.user;

import org.jspecify.annotations.NullMarked;
