package io.orderingengine.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Runs each test method on a {@link DeterministicScheduler}, in a reloaded copy of its class. */
public final class InVirtualTime implements InvocationInterceptor, Consumer<Method> {
  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> test,
      ExtensionContext context) {
    invocation.skip();
    Reloaded.RUNNER.accept(test.getExecutable());
  }

  private static final class Reloaded {
    static final Consumer<Method> RUNNER = SimulationTest.simulated(InVirtualTime.class);
  }

  @Override
  public void accept(Method test) {
    new DeterministicScheduler(1)
        .run(
            () -> {
              try {
                Class<?> type = Class.forName(test.getDeclaringClass().getName());
                type.getDeclaredMethod(test.getName())
                    .invoke(type.getDeclaredConstructor().newInstance());
              } catch (InvocationTargetException e) {
                throw new AssertionError(e.getCause());
              } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
              }
            });
  }
}
