package io.orderingengine.upgrade;

import io.orderingengine.value.Outcome;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/**
 * Calls methods that only an earlier release has, so that tests can write the rows of those calls.
 */
final class RemovedCalls {
  private RemovedCalls() {}

  /** Calls the public method with this name and number of parameters. */
  static Object call(Object target, String name, Object... arguments) {
    Method method =
        Stream.of(target.getClass().getMethods())
            .filter(
                each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
            .findAny()
            .orElseThrow();
    try {
      method.setAccessible(true);
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(name + " failed", e);
    }
  }

  static Outcome<?> command(Object target, String name, Object... arguments) {
    return (Outcome<?>) call(target, name, arguments);
  }
}
