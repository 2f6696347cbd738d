package io.orderingengine.explorer.pairs;

import io.orderingengine.explorer.SmallShop;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.UnaryOperator;

/** Precedes each command with its dry run, which must have the same outcome and commit nothing. */
public final class Rehearsal {
  private Rehearsal() {}

  /** Returns a view of {@code real} that does so while {@link SmallShop#rehearses} is set. */
  public static <T> T of(Class<T> api, T real, UnaryOperator<T> dryRun, SmallShop shop) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getReturnType() == api) {
            return of(api, api.cast(invoke(real, method, arguments)), dryRun, shop);
          }
          if (!shop.rehearses
              || method.getReturnType() != Outcome.class
              || method.getName().equals("place")) {
            return invoke(real, method, arguments);
          }
          int commits = shop.commits;
          Object predicted = invoke(dryRun.apply(real), method, arguments);
          shop.require(shop.commits == commits, "a dry run stores nothing");
          Object outcome = invoke(real, method, arguments);
          shop.require(
              predicted.equals(outcome) || withoutNewId(predicted).equals(withoutNewId(outcome)),
              "a dry run has the outcome of " + method.getName());
          return outcome;
        };
    return api.cast(Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler));
  }

  private static Object withoutNewId(Object outcome) {
    return ((Outcome<?>) outcome)
        .<Object>fold(
            value ->
                value instanceof Order
                    ? value.toString().replaceAll("OrderItem\\[id=-?\\d+", "")
                    : value.toString().replaceFirst("\\bid=-?\\d+", ""),
            rejection -> rejection);
  }

  public static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }
}
