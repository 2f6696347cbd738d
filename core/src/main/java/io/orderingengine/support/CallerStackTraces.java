package io.orderingengine.support;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the waiting caller's stack frames to an exception that was thrown on an engine's thread. The
 * caller's frames follow that thread's frames. They are captured on the caller's thread, and only
 * after a failure.
 */
public final class CallerStackTraces {
  /**
   * The maximum number of suppressed exceptions to attach to one exception. Without a limit, the
   * list would keep growing if a store threw the same instance repeatedly.
   */
  private static final int MAX_SUPPRESSED = 16;

  private CallerStackTraces() {}

  /** Appends the caller's frames to an exception that is thrown to only one caller. */
  public static RuntimeException forSingleCaller(RuntimeException failure) {
    return appendCallerFrames(failure, failure.getStackTrace());
  }

  /**
   * Copies the exception that failed a group of calls, and appends the current caller's stack
   * frames to the copy. If the exception cannot be copied, returns the original and attaches the
   * frames as a suppressed exception.
   */
  public static RuntimeException forGroupMember(RuntimeException failure) {
    RuntimeException copy = copy(failure);
    if (copy == null) {
      if (failure.getSuppressed().length < MAX_SUPPRESSED) {
        failure.addSuppressed(new Exception("a caller of the failed group commit"));
      }
      return failure;
    }
    Arrays.stream(failure.getSuppressed()).forEach(copy::addSuppressed);
    return appendCallerFrames(copy, failure.getStackTrace());
  }

  private static RuntimeException appendCallerFrames(
      RuntimeException failure, StackTraceElement[] engineFrames) {
    StackTraceElement[] caller = new Exception().getStackTrace();
    failure.setStackTrace(
        Stream.concat(Arrays.stream(engineFrames), Arrays.stream(caller))
            .toArray(StackTraceElement[]::new));
    return failure;
  }

  /**
   * Returns a copy of an exception, or null if its class is unsupported. Only the engine's
   * exceptions and those in {@code java.lang} are copied, because their state is just a message and
   * a cause. Uses reflection because stores define subclasses.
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
