/** Commands on users and their balances. */
@NullMarked
package io.orderingengine.internal.command.user;

import org.jspecify.annotations.NullMarked;
