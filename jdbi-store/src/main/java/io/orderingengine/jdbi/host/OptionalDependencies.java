package io.orderingengine.jdbi.host;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Reflective access to libraries that the application may use, but that this module does not depend
 * on.
 */
public final class OptionalDependencies {
  private OptionalDependencies() {}

  /**
   * Returns the data source unwrapped to the named class, or empty if it neither is nor wraps an
   * instance of that class.
   */
  public static Optional<Object> unwrap(DataSource dataSource, String type) {
    return visibleTo(dataSource, type)
        .flatMap(found -> unwrap(dataSource, found).stream())
        .findFirst();
  }

  /** Returns whether the class loader of {@code object} or of the thread has the named class. */
  static boolean isPresent(Object object, String type) {
    return find(object, type).isPresent();
  }

  /** Returns the named class from the class loader of {@code object} or of the thread. */
  static Optional<Class<?>> find(Object object, String type) {
    return visibleTo(object, type).findFirst();
  }

  private static Stream<Class<?>> visibleTo(Object object, String type) {
    return Stream.of(
            object.getClass().getClassLoader(), Thread.currentThread().getContextClassLoader())
        .filter(Objects::nonNull)
        .distinct()
        .flatMap(loader -> load(loader, type).stream());
  }

  private static Optional<Class<?>> load(ClassLoader loader, String type) {
    try {
      return Optional.of(Class.forName(type, false, loader));
    } catch (ClassNotFoundException | LinkageError e) {
      return Optional.empty();
    }
  }

  /**
   * Unwraps the data source to {@code type}. The data source's own class is tested first, because a
   * routing data source throws from {@code isWrapperFor} if no tenant is selected.
   */
  private static Optional<Object> unwrap(DataSource dataSource, Class<?> type) {
    if (type.isInstance(dataSource)) {
      return Optional.of(dataSource);
    }
    try {
      return dataSource.isWrapperFor(type)
          ? Optional.of(dataSource.unwrap(type))
          : Optional.empty();
    } catch (SQLException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Calls a chain of getters, each on the result of the previous call. Returns null if a getter is
   * missing or returns null.
   */
  public static @Nullable Object get(Object from, String... getters) {
    Object value = from;
    for (String getter : getters) {
      value = value == null ? null : getter(value, getter).get();
    }
    return value;
  }

  /**
   * Looks up a getter once, for repeated calls. The supplier returns null if the getter does not
   * exist.
   */
  public static Supplier<@Nullable Object> getter(Object of, String name) {
    Method found =
        types(of.getClass())
            .filter(type -> Modifier.isPublic(type.getModifiers()))
            .flatMap(type -> method(type, name).stream())
            .filter(method -> call(method, of) != null)
            .findFirst()
            .orElse(null);
    return () -> found == null ? null : call(found, of);
  }

  /** Looks up a static getter. The supplier returns null if the getter is missing or throws. */
  static Supplier<@Nullable Object> staticGetter(Class<?> type, String name) {
    Method found = method(type, name).orElse(null);
    return () -> found == null ? null : call(found, type);
  }

  /**
   * Returns a class and all its supertypes. The supertypes are needed because the getters of a
   * non-public class are accessible only through a public supertype.
   */
  private static Stream<Class<?>> types(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
            .flatMap(OptionalDependencies::types));
  }

  private static Optional<Method> method(Class<?> type, String name) {
    try {
      return Optional.of(type.getMethod(name));
    } catch (NoSuchMethodException | RuntimeException e) {
      return Optional.empty();
    }
  }

  private static @Nullable Object call(Method getter, Object on) {
    try {
      return getter.invoke(on);
    } catch (ReflectiveOperationException | RuntimeException e) {
      return null;
    }
  }
}
