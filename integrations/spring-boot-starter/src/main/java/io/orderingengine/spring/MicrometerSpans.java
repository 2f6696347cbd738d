package io.orderingengine.spring;

import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Records commands with the application's Micrometer {@link Tracer}. Thread-safe. */
final class MicrometerSpans implements CommandTracing.SpanSource {
  private final Tracer tracer;

  MicrometerSpans(BeanFactory beans) {
    tracer = beans.getBeanProvider(Tracer.class).getIfUnique(() -> Tracer.NOOP);
  }

  @Override
  public @Nullable Consumer<CommandSpan> currentParent() {
    Span parent = tracer.currentSpan();
    return parent == null || parent.isNoop() ? null : command -> add(parent, command);
  }

  private void add(Span parent, CommandSpan command) {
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
