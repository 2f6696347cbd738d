package io.orderingengine.internal.execution;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes an exception from a commit thread point at the caller who waited for it. The stack trace
 * has the frames of the commit thread, followed by the caller's frames. They are captured only
 * after a failure, on the caller's thread.
 */
final class CallerTraces {
  /** Bounds an exception that a store throws again and again. */
  private static final int MAX_SUPPRESSED = 16;

  private CallerTraces() {}

  /** Appends the caller's frames to an exception that no other caller receives. */
  static RuntimeException ofOwn(RuntimeException failure) {
    return withFrames(failure, failure.getStackTrace());
  }

  /**
   * Returns the caller's copy of an exception that all members of a group receive. An exception
   * that cannot be copied is returned itself, with the caller's frames in a suppressed exception.
   */
  static RuntimeException ofShared(RuntimeException failure) {
    RuntimeException copy = copy(failure);
    if (copy == null) {
      if (failure.getSuppressed().length < MAX_SUPPRESSED) {
        failure.addSuppressed(new Exception("a caller of the failed group commit"));
      }
      return failure;
    }
    Arrays.stream(failure.getSuppressed()).forEach(copy::addSuppressed);
    return withFrames(copy, failure.getStackTrace());
  }

  private static RuntimeException withFrames(RuntimeException failure, StackTraceElement[] first) {
    StackTraceElement[] caller = new Exception().getStackTrace();
    failure.setStackTrace(
        Stream.concat(Arrays.stream(first), Arrays.stream(caller))
            .toArray(StackTraceElement[]::new));
    return failure;
  }

  /**
   * Copies an exception of the engine or of {@code java.lang}, whose message and cause determine
   * all of its state; returns null for others. Uses reflection because stores define subclasses.
   */
  private static @Nullable RuntimeException copy(RuntimeException failure) {
    Class<? extends RuntimeException> type = failure.getClass();
    if (!type.getName().startsWith("io.orderingengine.")
        && !type.getPackageName().equals("java.lang")) {
      return null;
    }
    for (Constructor<?> constructor : type.getConstructors()) {
      Class<?>[] parameters = constructor.getParameterTypes();
      if (parameters.length == 2
          && parameters[0] == String.class
          && Throwable.class.isAssignableFrom(parameters[1])) {
        try {
          return type.cast(constructor.newInstance(failure.getMessage(), failure.getCause()));
        } catch (ReflectiveOperationException | IllegalArgumentException notCopyable) {
          return null;
        }
      }
    }
    return null;
  }
}
