package io.orderingengine.spring;

import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.support.CallerContext;
import io.orderingengine.support.LockWaitListener;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds a span for each command to its caller's trace. A command outside any trace, as in
 * maintenance, gets none. Thread-safe.
 *
 * @param tracers the tracing libraries on the class path; the first that has a current span is used
 */
record CommandTracing(List<SpanSource> tracers) implements EngineListener, CallerContext {
  /** A tracing library. */
  interface SpanSource {
    /** Returns a function that adds a child to the calling thread's span, or null without one. */
    @Nullable Consumer<CommandSpan> currentParent();
  }

  static Optional<EngineListener> of(TracerBeans beans) {
    List<SpanSource> tracers = new ArrayList<>();
    if (TracerBeans.HAS_MICROMETER) {
      tracers.add(new MicrometerSpans(beans));
    }
    if (TracerBeans.HAS_OPEN_TELEMETRY) {
      // Micrometer's bridge also finds the agent's span, but would add a child that is not
      // exported.
      tracers.add(0, OpenTelemetrySpans::currentParentOfAgent);
      tracers.add(new OpenTelemetrySpans(beans));
    }
    return tracers.isEmpty() ? Optional.empty() : Optional.of(new CommandTracing(tracers));
  }

  @Override
  public void commandEnded(EndedCommand command) {
    capture().commandEnded(command);
  }

  @Override
  public EngineListener capture() {
    return new TracedCall(
        tracers.stream().flatMap(each -> Stream.ofNullable(each.currentParent())).findFirst());
  }

  private static final class TracedCall implements EngineListener, LockWaitListener {
    private final Optional<Consumer<CommandSpan>> parent;
    private Map<String, String> lockWait = Map.of();

    TracedCall(Optional<Consumer<CommandSpan>> parent) {
      this.parent = parent;
    }

    @Override
    public void waitedForLock(String lock, Duration time) {
      lockWait =
          Map.of("ordering.lock", lock, "ordering.lock.wait.ms", Long.toString(time.toMillis()));
    }

    @Override
    public void commandEnded(EndedCommand command) {
      parent.ifPresent(span -> span.accept(new CommandSpan(command, Instant.now(), lockWait)));
    }
  }
}
