package io.orderingengine.testing;

import io.orderingengine.user.User;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A {@link PurchaseRace} for a service that reports rejections by throwing exceptions. An instance
 * can {@link #run} only once.
 */
final class ServiceRace<T> {
  private static final int MAX_CAUSES = 20;

  private final ServiceCall<T> service;

  /** Returns the code of an exception that counts as a rejection. */
  private final Function<Exception, Optional<String>> code;

  private final Map<String, Integer> rejected = new ConcurrentHashMap<>();

  ServiceRace(ServiceCall<T> service, Function<Exception, Optional<String>> code) {
    this.service = Objects.requireNonNull(service, "service");
    this.code = code;
  }

  /** Returns the results of the accepted calls. */
  List<T> run(List<User> users) {
    return new PurchaseRace<>(users, this::attempt)
        .run(PurchaseRace.TIMEOUT).stream().flatMap(Optional::stream).toList();
  }

  Map<String, Integer> rejected() {
    return rejected;
  }

  private Optional<T> attempt(User user) throws Exception {
    T result;
    try {
      result = service.call(user);
    } catch (Exception thrown) {
      rejected.merge(code.apply(thrown).orElseThrow(() -> thrown), 1, Integer::sum);
      return Optional.empty();
    }
    return Optional.of(result);
  }

  /** Returns the code of the first {@link RejectedException} in the chain of causes. */
  static Optional<String> rejectionCode(Exception thrown) {
    Throwable cause = thrown;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
      if (cause instanceof RejectedException rejection) {
        return Optional.of(rejection.reason().code());
      }
    }
    return Optional.empty();
  }
}
