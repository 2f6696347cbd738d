package io.orderingengine.spring.console.internal.report;

import io.orderingengine.spring.console.BackgroundRead;
import io.orderingengine.spring.console.internal.text.Html;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A section of the report whose slow or failed read must not cost the totals. */
interface OptionalSection {
  /** Reads and renders the section. */
  Html section();

  /** Returns what replaces the section. The failure is null after a timeout. */
  Html notice(@Nullable Throwable failure);

  /** Returns the section, or a notice if its read fails or times out. */
  default Html sectionWithin(Duration timeout, Semaphore turn) {
    try {
      return new BackgroundRead<Html>("ordering-engine-console", () -> sectionInTurn(timeout, turn))
          .get(timeout);
    } catch (CompletionException failure) {
      return notice(failure.getCause() instanceof TimeoutException ? null : failure.getCause());
    }
  }

  private Html sectionInTurn(Duration timeout, Semaphore turn) {
    try {
      if (!turn.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        return notice(null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return notice(e);
    }
    try {
      return section();
    } finally {
      turn.release();
    }
  }
}
