package io.orderingengine.spi;

import io.orderingengine.spi.Column.Kind;
import java.lang.invoke.CallSite;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A column of a {@link Table}, which corresponds to a component of the row's record class.
 * Immutable.
 *
 * @param <R> the row type
 */
public final class TableColumn<R> {
  private final String name;
  private final Class<?> type;
  private final Kind kind;
  private final Kind guard;
  private final boolean isErasable;
  private final boolean isReplaceable;
  private final Function<R, @Nullable Object> accessor;

  /** The accessor for a {@code long} column, which avoids boxing; null for other types. */
  private final @Nullable ToLongFunction<R> longAccessor;

  @SuppressWarnings("unchecked") // accessor() returns an instance of the requested interface
  TableColumn(RecordComponent component) {
    name = component.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    type = component.getType();
    Column column = component.getAnnotation(Column.class);
    kind = column == null ? Kind.FIXED : column.value();
    boolean isCorrectable = column != null && column.isCorrectable();
    isReplaceable = isCorrectable && kind == Kind.KEY;
    guard = isCorrectable && !isReplaceable ? Kind.STATE : kind;

    isErasable = column != null && column.isErasable();

    accessor =
        (Function<R, @Nullable Object>) accessor(component.getAccessor(), Function.class, "apply");
    longAccessor =
        type == long.class
            ? (ToLongFunction<R>)
                accessor(component.getAccessor(), ToLongFunction.class, "applyAsLong")
            : null;
  }

  /** Returns the column name in the database, which is the component name in snake case. */
  public String name() {
    return name;
  }

  /**
   * Returns the Java type: {@code long}, {@link Long}, {@code boolean}, {@link String}, {@link
   * java.time.Instant} or an enum.
   */
  public Class<?> type() {
    return type;
  }

  /**
   * Returns the declared kind. Correctable columns report {@code FIXED} although they can change.
   * When you write an update, check {@link #guard} instead.
   */
  public Kind kind() {
    return kind;
  }

  /**
   * Returns the kind that determines how a store must check and update this column: {@code STATE}
   * for a correctable {@code FIXED} column, otherwise {@link #kind}.
   */
  public Kind guard() {
    return guard;
  }

  /**
   * Returns whether an update may remove the row's unique key by setting this key column to null.
   */
  public boolean isErasable() {
    return isErasable;
  }

  /**
   * Returns whether an update may give this key column another value, or null. Such an update fails
   * if the column has changed since it was read, or if another row has the new key. An update with
   * the same value before and after neither checks nor writes the column. A commit that moves a key
   * from one row to another may fail with a {@link StoreGuardException}.
   */
  public boolean isReplaceable() {
    return isReplaceable;
  }

  private boolean isReplaced(R before, R after) {
    return isReplaceable && !areEqual(before, after);
  }

  /** Creates an accessor that is as fast as a direct call, unlike reflection. */
  private static Object accessor(Method method, Class<?> function, String name) {
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    try {
      MethodHandle getter = lookup.unreflect(method);
      boolean isNumber = function == ToLongFunction.class;
      MethodType own = isNumber ? getter.type() : getter.type().wrap();
      MethodType any = isNumber ? own.changeParameterType(0, Object.class) : own.generic();
      CallSite site =
          LambdaMetafactory.metafactory(
              lookup, name, MethodType.methodType(function), any, getter, own);
      return site.getTarget().invoke();
    } catch (Throwable e) {
      throw new IllegalStateException(method + " must be public", e);
    }
  }

  /** Returns the value of this column in a row. */
  public @Nullable Object get(R row) {
    return accessor.apply(row);
  }

  /**
   * Returns whether the update passes this column's optimistic check. The {@code current} row may
   * have changed since {@code before} was read.
   */
  boolean allows(R current, R before, R after) {
    return switch (guard) {
      case FIXED, TIME -> true;
      case KEY -> !isReplaced(before, after) || areEqual(current, before);
      case STATE -> current == before || areEqual(current, before);
      case COUNTER -> updatedCounter(current, before, after) >= 0;
    };
  }

  /**
   * Returns whether applying the update to {@code before} gives this column exactly the value that
   * it has in {@code after}.
   */
  boolean hasFinalValue(R before, R after) {
    return switch (guard) {
      case FIXED, KEY -> areEqual(before, after);
      case STATE, COUNTER -> true;
      case TIME -> !((Instant) value(after)).isBefore((Instant) value(before));
    };
  }

  /** Returns the value of this column after the update is applied to the current row. */
  @Nullable Object updated(R current, R before, R after) {
    return switch (guard) {
      case FIXED, KEY ->
          get(isReplaced(before, after) || (isErasable && get(after) == null) ? after : current);
      case STATE -> get(after);
      case TIME -> Table.later((Instant) value(current), (Instant) value(after));
      case COUNTER -> updatedCounter(current, before, after);
    };
  }

  /**
   * Returns the counter's value after the update. The result is negative if the counter would fall
   * below zero or overflow.
   */
  private long updatedCounter(R current, R before, R after) {
    ToLongFunction<R> counter = Objects.requireNonNull(longAccessor);
    return current == before
        ? counter.applyAsLong(after)
        : counter.applyAsLong(current) + counter.applyAsLong(after) - counter.applyAsLong(before);
  }

  private boolean areEqual(R one, R other) {
    return longAccessor == null
        ? Objects.equals(get(one), get(other))
        : longAccessor.applyAsLong(one) == longAccessor.applyAsLong(other);
  }

  private Object value(R row) {
    return Objects.requireNonNull(get(row));
  }

  @Override
  public String toString() {
    return name;
  }
}
