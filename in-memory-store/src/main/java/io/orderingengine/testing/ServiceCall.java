package io.orderingengine.testing;

import io.orderingengine.user.User;

/**
 * The code under test in a race: it returns its result, or throws an exception. It is called from
 * many threads at once.
 *
 * @param <T> the result
 */
@FunctionalInterface
public interface ServiceCall<T> {
  /** Calls the service on behalf of one user. */
  T call(User user) throws Exception;
}
