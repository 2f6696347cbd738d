package io.orderingengine.spring.console;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.web.util.HtmlUtils;

/**
 * Records each action and the operator who ran it. All entries go to the application's log, and
 * this process keeps the last thousand in memory. Thread-safe.
 */
final class Journal {
  private static final System.Logger LOGGER = System.getLogger("io.orderingengine.console");
  private static final int KEPT = 1_000;

  /** How long a request waits for an action's result before it responds without it. */
  private static final int PATIENCE_MILLIS = 1_000;

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final Clock clock;

  /**
   * One action.
   *
   * @param result the action's result, once it has finished
   */
  record Entry(Instant at, String operator, Message action, CompletableFuture<Html> result) {}

  Journal(Clock clock) {
    this.clock = clock;
  }

  /** Runs an action for an operator. Returns when it has finished, or after a second at most. */
  void run(PageContext context, Message action, Supplier<Html> work) {
    String operator = Objects.requireNonNull(context.operator());
    var result = new BackgroundRead<>("ordering-engine-console-action", work).start();
    synchronized (entries) {
      entries.addFirst(new Entry(clock.instant(), operator, action, result));
      if (entries.size() > KEPT) {
        entries.removeLast();
      }
    }
    CompletableFuture<Void> logged =
        result
            .handle((done, failure) -> failure == null ? text(done) : failure.toString())
            .thenAccept(text -> log(operator + ", " + action + ": " + text));
    logged.copy().completeOnTimeout(null, PATIENCE_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  private static String text(Html html) {
    return HtmlUtils.htmlUnescape(html.code().replaceAll("(<[^>]*>)+", " "));
  }

  /** Logs a single line, even if names or messages contain line breaks. */
  private static void log(String line) {
    LOGGER.log(System.Logger.Level.INFO, line.replaceAll("\\p{Cntrl}", " ").strip());
  }

  /** Returns the entries, newest first. */
  List<Entry> entries() {
    synchronized (entries) {
      return List.copyOf(entries);
    }
  }
}
