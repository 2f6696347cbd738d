package io.orderingengine.check;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a row in which some columns change, as in {@code edit.set(OrderRow::status).to(PAID)}.
 * All other columns keep their values, including columns that are added later. Not thread-safe.
 *
 * @param <R> the row's record class
 */
public final class RowEdit<R extends Record> {
  private static final Map<Class<?>, Layout> LAYOUTS = new ConcurrentHashMap<>();
  private static final Map<Class<?>, Integer> COLUMN_INDEXES = new ConcurrentHashMap<>();

  private final Layout layout;
  private final Object[] values;

  /**
   * A reference to an accessor. It is serializable, because only that reveals the method's name.
   */
  public interface Accessor<R, V> extends Serializable {
    /** Returns the column's value. */
    @Nullable V get(R row);
  }

  /** The second step of an assignment, at which the compiler checks the value's type. */
  public interface Assignment<V> {
    /** Sets the column's value. */
    void to(@Nullable V value);
  }

  private record Layout(List<Method> accessors, Constructor<?> constructor) {
    static Layout of(Class<?> type) {
      List<Method> accessors =
          Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
      Class<?>[] types = accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new);
      return new Layout(accessors, reflect(() -> type.getConstructor(types)));
    }
  }

  /** Begins a copy of {@code row}. */
  public RowEdit(R row) {
    layout = LAYOUTS.computeIfAbsent(row.getClass(), Layout::of);
    values = layout.accessors.stream().map(each -> reflect(() -> each.invoke(row))).toArray();
  }

  /** Selects a column by a method reference. */
  @SuppressWarnings("NullAway") // the row's constructor declares which values may be null
  public <V> Assignment<V> set(Accessor<R, V> column) {
    int index =
        COLUMN_INDEXES.computeIfAbsent(column.getClass(), type -> reflect(() -> indexOf(column)));
    return value -> values[index] = value;
  }

  private int indexOf(Accessor<R, ?> column) throws ReflectiveOperationException {
    Method describe = column.getClass().getDeclaredMethod("writeReplace");
    describe.setAccessible(true);
    String name = ((SerializedLambda) describe.invoke(column)).getImplMethodName();
    return layout.accessors.indexOf(layout.constructor.getDeclaringClass().getMethod(name));
  }

  /** Returns the changed row. */
  @SuppressWarnings("unchecked") // the constructor belongs to the row's class
  public R build() {
    return (R) reflect(() -> layout.constructor.newInstance(values));
  }

  private static <T> T reflect(Callable<T> call) {
    try {
      return call.call();
    } catch (Exception e) {
      throw new IllegalStateException("cannot copy a row", e);
    }
  }
}
