package io.opentelemetry.javaagent;

import io.opentelemetry.api.trace.Span;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Creates spans whose class is in the agent's package, by which the starter detects the agent. */
public final class FakeAgent {
  /** A proxy's class is in the package of its non-public interface. */
  interface AgentSpan extends Span {}

  private FakeAgent() {}

  public static Span wrap(Span span) {
    return (Span)
        Proxy.newProxyInstance(
            FakeAgent.class.getClassLoader(),
            new Class<?>[] {AgentSpan.class},
            (proxy, method, arguments) ->
                method.isDefault()
                    ? InvocationHandler.invokeDefault(proxy, method, arguments)
                    : method.invoke(span, arguments));
  }
}
