package io.orderingengine.spring;

import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;
import io.orderingengine.support.ExponentialBackoff;
import io.orderingengine.support.Truncate;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A background job that sends pending refunds through the deprecated {@link RepaymentHandler}. A
 * failed refund is retried with exponential backoff, from one minute up to one day, and does not
 * block the refunds of other payments.
 */
@SuppressWarnings("deprecation") // runs the deprecated RepaymentHandler
final class RepaymentJob {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.spring");
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMinutes(1), Duration.ofDays(1));
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The duration of this process's exclusive claim on a refund that it is sending. The claim is
   * kept after a failure, because the provider might still be processing a request that timed out.
   */
  private static final Duration CLAIM_DURATION = Duration.ofMinutes(10);

  private final Repayments repayments;
  private final RepaymentHandler handler;
  private final Clock clock;
  private final Thread thread = new Thread(this::runUntilStopped, "ordering-engine-jobs");
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean stopped;

  /** This process's failed attempts to send each refund, by refund id. */
  private final Map<Long, FailedAttempts> failed = new ConcurrentHashMap<>();

  /** The ids of the refunds for which an operator has requested an immediate retry. */
  private final Set<Long> retryRequests = ConcurrentHashMap.newKeySet();

  /**
   * The number of failed attempts to send a refund, with the time and error of the last attempt.
   */
  private record FailedAttempts(int count, Instant last, String reason) {
    boolean isBackoffOver(Instant now) {
      if (count == 0) {
        return true;
      }
      return !now.isBefore(last.plus(BACKOFF.delay(count)));
    }
  }

  RepaymentJob(Repayments repayments, RepaymentHandler handler, Clock clock) {
    this.repayments = repayments;
    this.handler = handler;
    this.clock = clock;
  }

  /** Runs the job every minute, on its own thread. */
  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  private void runUntilStopped() {
    while (!stopped) {
      try {
        run();
      } catch (Throwable failure) {
        LOGGER.log(Level.WARNING, "the repayment job failed and will run again", failure);
      }
      try {
        var unused = wakeUps.tryAcquire(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        wakeUps.drainPermits();
      } catch (InterruptedException byHandler) {
        // Ignore the interrupt, because only stop() may end the job.
      }
    }
  }

  /**
   * Stops the job. Waits briefly for a running attempt, so that a refund that was just sent is also
   * recorded.
   */
  void stop() {
    stopped = true;
    wakeUps.release();
    try {
      thread.join(STOP_TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the error of the last attempt to send a refund, or null if there is no error. */
  @Nullable String failure(long repayment) {
    FailedAttempts attempts = failed.get(repayment);
    return attempts == null ? null : attempts.reason();
  }

  /**
   * Requests an immediate retry of a refund, and wakes the job. Returns false if the job has
   * stopped.
   */
  boolean retry(long repayment) {
    retryRequests.add(repayment);
    wakeUps.release();
    return !stopped;
  }

  void run() {
    Set<Long> requestedAtStart = Set.copyOf(retryRequests);
    Set<Long> due = new HashSet<>();
    Page.stream(PageRequest.oldestFirst(100), repayments::due)
        .takeWhile(each -> !stopped)
        .forEach(
            each -> {
              sendIfDue(each);
              if (failed.containsKey(each.id()) || retryRequests.contains(each.id())) {
                due.add(each.id());
              }
            });
    if (!stopped) {
      failed.keySet().retainAll(due);
      retryRequests.removeIf(id -> requestedAtStart.contains(id) && !due.contains(id));
    }
  }

  private void sendIfDue(Repayment due) {
    FailedAttempts before =
        failed.getOrDefault(due.id(), new FailedAttempts(0, due.createdAt(), ""));
    boolean isRetryRequested = retryRequests.contains(due.id());
    if (!isRetryRequested && !before.isBackoffOver(clock.instant())) {
      return;
    }
    try {
      if (isNext(due)
          && (isRetryRequested || providerFailures(due).isBackoffOver(clock.instant()))
          && claim(due)) {
        retryRequests.remove(due.id());
        send(due);
        failed.remove(due.id());
      }
    } catch (Throwable failure) {
      String reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
      failed.put(due.id(), new FailedAttempts(before.count() + 1, clock.instant(), reason));
      LOGGER.log(
          Level.WARNING,
          "repayment %d of order %s, %s through %s, is still due: %s"
              .formatted(
                  due.id(),
                  due.orderId(),
                  due.amount(),
                  due.reference(),
                  Truncate.failure(failure)),
          before.count() == 0 ? failure : null);
    }
  }

  /**
   * Returns whether this refund is still the next pending refund of its payment. Reads the store
   * again, because the refund may have been completed since it was listed.
   */
  private boolean isNext(Repayment due) {
    return repayments.next(due.reference()).equals(Optional.of(due));
  }

  private boolean claim(Repayment due) {
    return handler.isIdempotent() || repayments.claim(due.id(), CLAIM_DURATION);
  }

  private void send(Repayment due) throws Exception {
    handler.reconcile(due.reference(), repayments);
    if (isNext(due)) {
      repayments.whileSending(
          due.id(),
          CLAIM_DURATION,
          () -> {
            handler.handle(due);
            return repayments.done(due.id()).orElseThrow();
          });
    }
  }

  /**
   * Counts the earlier refunds of {@code due}'s payment that failed after the provider had accepted
   * them. These failures also increase the backoff.
   */
  private FailedAttempts providerFailures(Repayment due) {
    long count =
        repayments.findByReference(due.reference()).stream()
            .filter(each -> each.failedAt() != null)
            .count();
    return new FailedAttempts((int) count, due.createdAt(), "");
  }
}
