package io.orderingengine.check;

import static java.lang.invoke.MethodHandles.filterArguments;
import static java.lang.invoke.MethodHandles.identity;
import static java.lang.invoke.MethodHandles.lookup;
import static java.lang.invoke.MethodHandles.permuteArguments;
import static java.lang.invoke.MethodType.genericMethodType;
import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  /** A method reference to a column's accessor. */
  public interface Accessor<R, V> {
    /** Returns the column's value. */
    @Nullable V get(R row);
  }

  /** The second step of an assignment, at which the compiler checks the value's type. */
  public interface Assignment<V> {
    /** Sets the column's value. */
    void to(@Nullable V value);
  }

  /** The column types, and one handle each to convert a row to and from an array of its values. */
  private record Layout(List<Class<?>> types, MethodHandle toValues, MethodHandle toRow) {
    static Layout of(Class<?> type) throws ReflectiveOperationException {
      RecordComponent[] columns = type.getRecordComponents();
      var types = new Class<?>[columns.length];
      var getters = new MethodHandle[columns.length];
      for (int i = 0; i < columns.length; i++) {
        types[i] = columns[i].getType();
        getters[i] = lookup().unreflect(columns[i].getAccessor()).asType(genericMethodType(1));
      }
      MethodHandle array = identity(Object[].class).asCollector(Object[].class, types.length);
      return new Layout(
          List.of(types),
          permuteArguments(
              filterArguments(array, 0, getters),
              methodType(Object[].class, Object.class),
              new int[types.length]),
          lookup()
              .unreflectConstructor(type.getConstructor(types))
              .asSpreader(Object[].class, types.length));
    }
  }

  private interface Reflection<T> {
    T call() throws Throwable;
  }

  /** Begins a copy of {@code row}. */
  public RowEdit(R row) {
    layout = LAYOUTS.computeIfAbsent(row.getClass(), type -> reflect(() -> Layout.of(type)));
    values = reflect(() -> (Object[]) layout.toValues.invokeExact((Object) row));
  }

  /** Selects a column by a method reference. */
  @SuppressWarnings("NullAway") // the row's constructor declares which values may be null
  public <V> Assignment<V> set(Accessor<R, V> column) {
    int index = COLUMN_INDEXES.computeIfAbsent(column.getClass(), type -> indexOf(column));
    return value -> values[index] = value;
  }

  /**
   * Changes one value after another until the accessor's result changes. Reading the method's name
   * would need reflection on lambdas, which reflect-config.json cannot allow.
   */
  private int indexOf(Accessor<R, ?> column) {
    Object before = column.get(build());
    Object[] probe = values.clone();
    for (int i = 0; i < probe.length; i++) {
      Object[] samples = samplesOf(layout.types.get(i));
      probe[i] = samples[samples[0].equals(values[i]) ? 1 : 0];
      if (!Objects.equals(before, column.get(toRow(probe)))) {
        return i;
      }
    }
    throw new IllegalArgumentException("the accessor reads no column");
  }

  private static Object[] samplesOf(Class<?> type) {
    Class<?> boxed = methodType(type).wrap().returnType();
    return type.isEnum()
        ? type.getEnumConstants()
        : Stream.of(0L, 1L, false, true, "a", "b", Instant.MIN, Instant.MAX)
            .filter(boxed::isInstance)
            .toArray();
  }

  /** Returns the changed row. */
  public R build() {
    return toRow(values);
  }

  @SuppressWarnings("unchecked") // the constructor belongs to the row's class
  private R toRow(Object[] columns) {
    return (R) reflect(() -> layout.toRow.invoke(columns));
  }

  private static <T> T reflect(Reflection<T> call) {
    try {
      return call.call();
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot copy a row", e);
    }
  }
}
