package io.orderingengine.spring;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/**
 * Records commands with the application's {@link OpenTelemetry} bean, or the agent. Thread-safe.
 */
final class OpenTelemetrySpans implements CommandTracing.SpanSource {
  private final @Nullable OpenTelemetry bean;

  OpenTelemetrySpans(BeanFactory beans) {
    bean = beans.getBeanProvider(OpenTelemetry.class).getIfUnique();
  }

  @Override
  public @Nullable Consumer<CommandSpan> currentParent() {
    Context parent = Context.current();
    return Span.fromContext(parent).isRecording() ? command -> add(parent, command) : null;
  }

  /** Reads the global instance only inside a trace, because it cannot be set after a read. */
  private void add(Context parent, CommandSpan command) {
    OpenTelemetry telemetry =
        bean == null || isFromAgent(parent) ? GlobalOpenTelemetry.get() : bean;
    Span span =
        telemetry
            .getTracer("io.orderingengine")
            .spanBuilder(command.name())
            .setParent(parent)
            .setStartTimestamp(command.start())
            .startSpan();
    command.attributes().forEach(span::setAttribute);
    command.error().ifPresent(message -> span.setStatus(StatusCode.ERROR, message));
    span.end(command.end());
  }

  /** Spring Boot can create a bean beside the agent, and that bean then exports nothing. */
  private static boolean isFromAgent(Context parent) {
    return Span.fromContext(parent).getClass().getName().startsWith("io.opentelemetry.javaagent.");
  }
}
