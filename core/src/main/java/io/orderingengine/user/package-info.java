/**
 * Users, who own balances and place orders. Start with {@link io.orderingengine.user.Users}.
 *
 * <pre>{@code
 * User ada = engine.users().register(NewUser.named("Ada").externalId("customer-42")).orElseThrow();
 * Optional<User> found = engine.users().findByExternalId("customer-42");
 * }</pre>
 */
@CheckReturnValue
@NullMarked
package io.orderingengine.user;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
