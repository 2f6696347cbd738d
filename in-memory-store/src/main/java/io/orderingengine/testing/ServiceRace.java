package io.orderingengine.testing;

import io.orderingengine.user.User;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A {@link PurchaseRace} for a service that reports rejections by throwing exceptions. An instance
 * can {@link #run} only once.
 */
final class ServiceRace<T> {
  private static final int MAX_CAUSES = 20;

  private final ServiceCall<T> service;
  private final List<Class<? extends Exception>> expected;
  private final Map<String, Integer> rejected = new ConcurrentHashMap<>();

  ServiceRace(ServiceCall<T> service, List<Class<? extends Exception>> expected) {
    this.service = Objects.requireNonNull(service, "service");
    this.expected = expected;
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
      rejected.merge(code(thrown).orElseThrow(() -> thrown), 1, Integer::sum);
      return Optional.empty();
    }
    return Optional.of(Objects.requireNonNull(result, "the service returned null"));
  }

  private Optional<String> code(Exception thrown) {
    Throwable cause = thrown;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
      if (cause instanceof RejectedException rejection) {
        return Optional.of(rejection.reason().code());
      }
    }
    return expected.stream()
        .filter(type -> type.isInstance(thrown))
        .findFirst()
        .map(Class::getSimpleName);
  }
}
