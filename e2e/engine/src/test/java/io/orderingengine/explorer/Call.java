package io.orderingengine.explorer;

import static java.util.stream.Collectors.joining;

import io.orderingengine.Maintenance;
import io.orderingengine.OrderingEngine;
import io.orderingengine.explorer.pairs.Rehearsal;
import io.orderingengine.order.UserOrders;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A recorded call, which can be repeated on another engine.
 *
 * @param receiver the call that returns the receiver, such as {@code orders()}; null for the engine
 */
public record Call(Call receiver, Method method, List<Object> arguments) {
  /** Returns a view of the engine that reports each command and query before it runs. */
  public static OrderingEngine recording(OrderingEngine engine, Consumer<Call> calls) {
    return (OrderingEngine) recording(OrderingEngine.class, engine, null, calls);
  }

  private static Object recording(Class<?> api, Object real, Call receiver, Consumer<Call> calls) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          var call =
              new Call(receiver, method, arguments == null ? List.of() : Arrays.asList(arguments));
          Class<?> type = method.getReturnType();
          if (type == api || type == UserOrders.class || (receiver == null && type.isInterface())) {
            return recording(type, Rehearsal.invoke(real, method, arguments), call, calls);
          }
          if (type != Stream.class) { // a stream reads later, and not at one moment
            calls.accept(call);
          }
          return Rehearsal.invoke(real, method, arguments);
        };
    return Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler);
  }

  /** Makes the call, and returns its answer. */
  public Object on(OrderingEngine engine) {
    try {
      return method.invoke(receiver == null ? engine : receiver.on(engine), arguments.toArray());
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(thrown.getCause());
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  public Call withArguments(UnaryOperator<Object> change) {
    return new Call(receiver, method, arguments.stream().map(change).toList());
  }

  /** Returns the call with another idempotency key, if it has a key. */
  public Call withOtherKey() {
    return withArguments(
        each -> each instanceof String key && key.startsWith("id-") ? "other-" + key : each);
  }

  /** Returns whether the call repairs a race with a second commit. */
  public boolean mayCommitTwice() {
    return method.getName().equals("setStockLevel")
        || (method.getName().equals("adjustIncoming") && (long) arguments.get(1) < 0);
  }

  /** Returns whether the call is a series of commands, which cannot join a transaction. */
  public boolean isMaintenance() {
    return method.getDeclaringClass() == Maintenance.class;
  }

  @Override
  public String toString() {
    return (receiver == null ? "" : receiver + ".")
        + method.getName()
        + arguments.stream()
            .map(each -> each instanceof Object[] array ? Arrays.toString(array) : "" + each)
            .collect(joining(", ", "(", ")"));
  }
}
