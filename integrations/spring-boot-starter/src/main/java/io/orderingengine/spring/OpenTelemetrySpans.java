package io.orderingengine.spring;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records commands with the application's {@link OpenTelemetry} bean, or the agent. Thread-safe.
 */
final class OpenTelemetrySpans implements CommandTracing.SpanSource {
  private final TracerBeans beans;

  OpenTelemetrySpans(TracerBeans beans) {
    this.beans = beans;
  }

  /** Reads the global instance only inside a trace, because it cannot be set after a read. */
  @Override
  public @Nullable Consumer<CommandSpan> currentParent() {
    Context parent = Context.current();
    if (!isTraced(parent) || beans.isPending(OpenTelemetry.class)) {
      return null;
    }
    OpenTelemetry telemetry = beans.find(OpenTelemetry.class).orElseGet(GlobalOpenTelemetry::get);
    return command -> add(telemetry, parent, command);
  }

  /** Returns a function that adds a child to the agent's current span, or null without one. */
  static @Nullable Consumer<CommandSpan> currentParentOfAgent() {
    Context parent = Context.current();
    return isTraced(parent) && isFromAgent(parent)
        ? command -> add(GlobalOpenTelemetry.get(), parent, command)
        : null;
  }

  /** A span that has ended, as after the response, no longer records, but stays sampled. */
  private static boolean isTraced(Context parent) {
    Span span = Span.fromContext(parent);
    return span.isRecording() || span.getSpanContext().isSampled();
  }

  private static void add(OpenTelemetry telemetry, Context parent, CommandSpan command) {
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
