package io.orderingengine.manual;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balances;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.Payments;
import io.orderingengine.value.Outcome;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Runs an action between two commands of a recipe, such as a crash or a concurrent call. */
public final class CommandInterceptor {
  private final Runnable action;
  private int remaining;

  private CommandInterceptor(int commands, Runnable action) {
    this.action = action;
    remaining = commands;
  }

  /** Returns a view of the engine that runs the action once, after that many commands. */
  public static OrderingEngine after(int commands, OrderingEngine engine, Runnable action) {
    return (OrderingEngine)
        new CommandInterceptor(commands, action).wrap(OrderingEngine.class, engine);
  }

  @SuppressWarnings("DoNotCallSuggester") // throwing is its purpose
  public static void crash() {
    throw new IllegalStateException("crash");
  }

  private Object wrap(Class<?> type, Object target) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> {
          try {
            return intercept(method.getReturnType(), method.invoke(target, arguments));
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private Object intercept(Class<?> type, Object result) {
    if (type == Outcome.class && --remaining == 0) {
      action.run();
    }
    return type == Orders.class || type == Payments.class || type == Balances.class
        ? wrap(type, result)
        : result;
  }
}
