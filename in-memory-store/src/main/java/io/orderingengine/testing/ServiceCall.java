package io.orderingengine.testing;

import io.orderingengine.user.User;
import org.jspecify.annotations.Nullable;

/**
 * The code under test in a concurrency test. It returns a result or throws an exception, and is
 * called from many threads at once.
 *
 * @param <T> the result type
 */
@FunctionalInterface
public interface ServiceCall<T extends @Nullable Object> {
  /** Calls the service on behalf of one user. */
  T call(User user) throws Exception;
}
