package io.orderingengine.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.exception.HostTransactionLostException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ForwardingStoreTest {
  /** A sample value for each parameter type and return type of {@link OrderingStore}. */
  private static final Map<Class<?>, Object> VALUES =
      Map.ofEntries(
          Map.entry(RowKeys.class, RowKeys.builder().build()),
          Map.entry(Changes.class, Changes.none()),
          Map.entry(Rows.class, recording(Rows.class, new ArrayList<>())),
          Map.entry(StoreQueries.class, recording(StoreQueries.class, new ArrayList<>())),
          Map.entry(OrderingStore.class, recording(OrderingStore.class, new ArrayList<>())),
          Map.entry(LockingReads.class, recording(LockingReads.class, new ArrayList<>())),
          Map.entry(Duration.class, Duration.ofSeconds(3)),
          Map.entry(Supplier.class, (Supplier<String>) () -> "a result"),
          Map.entry(Grouping.class, Grouping.of(2, 3)),
          Map.entry(UniqueKey.class, Table.COMMAND_KEYS.key(1L, "order", "k")),
          Map.entry(
              HostTransactionLostException.class,
              new HostTransactionLostException(new IllegalStateException())),
          Map.entry(Function.class, Function.identity()),
          Map.entry(Object.class, "a result"),
          Map.entry(Runnable.class, (Runnable) () -> {}),
          Map.entry(boolean.class, true),
          Map.entry(int.class, 5),
          Map.entry(long.class, 7L));

  static Stream<Method> methods() {
    return Arrays.stream(OrderingStore.class.getMethods());
  }

  /** Finds the methods by reflection, so that newly added methods are tested too. */
  @ParameterizedTest
  @MethodSource("methods")
  void everyMethodIsForwarded(Method method) throws ReflectiveOperationException {
    List<Object> calls = new ArrayList<>();
    var forwarding = new ForwardingStore(recording(OrderingStore.class, calls)) {};
    Object[] arguments = Arrays.stream(method.getParameterTypes()).map(VALUES::get).toArray();
    Object result = method.invoke(forwarding, arguments);
    assertThat(calls).as("calls of the wrapped store").containsExactly(method, List.of(arguments));
    assertThat(result).as("result").isEqualTo(VALUES.get(method.getReturnType()));
  }

  /** Returns a proxy that records each call with its arguments and returns a sample value. */
  private static <T> T recording(Class<T> type, List<Object> calls) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "equals" -> proxy == arguments[0];
                  case "hashCode" -> System.identityHashCode(proxy);
                  case "toString" -> type.getSimpleName();
                  default -> {
                    calls.add(method);
                    calls.add(arguments == null ? List.of() : List.of(arguments));
                    yield VALUES.get(method.getReturnType());
                  }
                }));
  }
}
