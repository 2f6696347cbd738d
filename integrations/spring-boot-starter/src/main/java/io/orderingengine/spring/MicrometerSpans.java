package io.orderingengine.spring;

import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records commands with the application's Micrometer {@link Tracer}. Thread-safe. */
final class MicrometerSpans implements CommandTracing.SpanSource {
  private final TracerBeans beans;

  MicrometerSpans(TracerBeans beans) {
    this.beans = beans;
  }

  @Override
  public @Nullable Consumer<CommandSpan> currentParent() {
    Tracer tracer = beans.find(Tracer.class).orElse(Tracer.NOOP);
    Span parent = tracer.currentSpan();
    return parent != null && isTraced(parent) ? command -> add(tracer, parent, command) : null;
  }

  /** A span that has ended, as after the response, can be a no-op although it was sampled. */
  private static boolean isTraced(Span span) {
    return !span.isNoop() || Boolean.TRUE.equals(span.context().sampled());
  }

  private static void add(Tracer tracer, Span parent, CommandSpan command) {
    Span span =
        tracer
            .spanBuilder()
            .setParent(parent.context())
            .name(command.name())
            .startTimestamp(micros(command.start()), TimeUnit.MICROSECONDS)
            .start();
    command.attributes().forEach(span::tag);
    command.error().map(CommandFailure::new).ifPresent(span::error);
    span.end(micros(command.end()), TimeUnit.MICROSECONDS);
  }

  private static long micros(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }

  /** Replaces the real exception, whose causes the tracer would export. */
  private static final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    CommandFailure(String message) {
      super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }
}
