package io.orderingengine.spring;

import io.orderingengine.check.Echo;
import io.orderingengine.check.ExponentialBackoff;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;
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
 * Lets the application return the money that is due. One repayment that fails delays no other, and
 * is tried again after pauses that grow from a minute to a day.
 */
@SuppressWarnings("deprecation") // runs the deprecated RepaymentHandler
final class RepaymentJob {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.spring");
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMinutes(1), Duration.ofDays(1));
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * How long a claim lasts. It outlasts a failure, because the provider may still be working on a
   * request that has timed out.
   */
  private static final Duration CLAIM = Duration.ofMinutes(10);

  private final Repayments repayments;
  private final RepaymentHandler handler;
  private final Clock clock;
  private final Thread thread = new Thread(this::repeat, "ordering-engine-jobs");
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean stopped;

  /** The repayments that this process could not send, by their ids. */
  private final Map<Long, Attempts> failed = new ConcurrentHashMap<>();

  /** Those that an operator wants to be tried now. */
  private final Set<Long> wanted = ConcurrentHashMap.newKeySet();

  /** Attempts that have failed, when the last one was, and why. */
  private record Attempts(int count, Instant last, String reason) {
    boolean areOver(Instant now) {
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

  private void repeat() {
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
        // Only stop() ends the job.
      }
    }
  }

  /** Waits for a running attempt, so that money which was just returned is recorded. */
  void stop() {
    stopped = true;
    wakeUps.release();
    try {
      thread.join(STOP_TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Why the last attempt has failed, or null. */
  @Nullable String failure(long repayment) {
    Attempts attempts = failed.get(repayment);
    return attempts == null ? null : attempts.reason();
  }

  /** Skips a repayment's pause and wakes the job. Returns false if the job has stopped. */
  boolean retry(long repayment) {
    wanted.add(repayment);
    wakeUps.release();
    return !stopped;
  }

  void run() {
    Set<Long> asked = Set.copyOf(wanted);
    Set<Long> due = new HashSet<>();
    Page.stream(PageRequest.oldestFirst(100), repayments::due)
        .takeWhile(each -> !stopped)
        .forEach(
            each -> {
              returnMoney(each);
              if (failed.containsKey(each.id()) || wanted.contains(each.id())) {
                due.add(each.id());
              }
            });
    if (!stopped) {
      failed.keySet().retainAll(due);
      wanted.removeIf(id -> asked.contains(id) && !due.contains(id));
    }
  }

  private void returnMoney(Repayment due) {
    Attempts before = failed.getOrDefault(due.id(), new Attempts(0, due.createdAt(), ""));
    boolean isWanted = wanted.contains(due.id());
    if (!isWanted && !before.areOver(clock.instant())) {
      return;
    }
    try {
      if (isNext(due) && (isWanted || refused(due).areOver(clock.instant())) && claim(due)) {
        wanted.remove(due.id());
        send(due);
        failed.remove(due.id());
      }
    } catch (Throwable failure) {
      String reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
      failed.put(due.id(), new Attempts(before.count() + 1, clock.instant(), reason));
      LOGGER.log(
          Level.WARNING,
          "repayment %d of order %s, %s through %s, is still due: %s"
              .formatted(
                  due.id(), due.orderId(), due.amount(), due.reference(), Echo.failure(failure)),
          before.count() == 0 ? failure : null);
    }
  }

  /** Reads it again, because it may have been returned in the meantime. */
  private boolean isNext(Repayment due) {
    return repayments.next(due.reference()).equals(Optional.of(due));
  }

  private boolean claim(Repayment due) {
    return handler.isIdempotent() || repayments.claim(due.id(), CLAIM);
  }

  private void send(Repayment due) throws Exception {
    handler.reconcile(due.reference(), repayments);
    if (isNext(due)) {
      repayments.whileSending(
          due.id(),
          CLAIM,
          () -> {
            handler.handle(due);
            return repayments.done(due.id()).orElseThrow();
          });
    }
  }

  /** Repayments that the provider accepted, and that failed later. */
  private Attempts refused(Repayment due) {
    long count =
        repayments.findByReference(due.reference()).stream()
            .filter(each -> each.failedAt() != null)
            .count();
    return new Attempts((int) count, due.createdAt(), "");
  }
}
