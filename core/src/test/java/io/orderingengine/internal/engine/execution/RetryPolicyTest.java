package io.orderingengine.internal.engine.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
  private final AtomicInteger runs = new AtomicInteger();

  /**
   * Throws a conflict exception on every attempt before attempt number {@code run}. Unparks the
   * thread to skip the backoff, because 100 backoffs would take seconds.
   */
  private String conflictUntil(int run) {
    if (runs.incrementAndGet() < run) {
      LockSupport.unpark(Thread.currentThread());
      throw new StoreConflictException("conflict " + runs);
    }
    return "done in run " + runs;
  }

  @Test
  void conflictIsRetried() {
    assertThat(new RetryPolicy(Duration.ofSeconds(10)).run(() -> conflictUntil(4)))
        .isEqualTo("done in run 4");
  }

  @Test
  void earlierConflictsAreAttachedAsSuppressedExceptions() {
    var retry = new RetryPolicy(Duration.ofSeconds(10));
    StoreConflictException last =
        catchThrowableOfType(
            StoreConflictException.class, () -> retry.run(() -> conflictUntil(1_000)));
    assertThat(runs).hasValue(100);
    assertThat(last).hasMessage("conflict 100");
    assertThat(last.getSuppressed())
        .hasSize(99)
        .extracting(Throwable::getMessage)
        .contains("conflict 1", "conflict 99");
  }

  /**
   * A restarting server refuses connections immediately, so a short outage can cause more than 100
   * failed attempts.
   */
  @Test
  void outageDoesNotCountAgainstAttemptLimit() {
    String result =
        new RetryPolicy(Duration.ofMinutes(1))
            .run(
                () -> {
                  if (runs.incrementAndGet() <= 500) {
                    LockSupport.unpark(Thread.currentThread());
                    throw new StoreUnavailableException("connection refused");
                  }
                  return conflictUntil(550);
                });
    assertThat(result).isEqualTo("done in run 550");
  }

  @Test
  void conflictIsNotRetriedAfterDeadline() {
    assertThatThrownBy(() -> new RetryPolicy(Duration.ofNanos(1)).run(() -> conflictUntil(9)))
        .isInstanceOf(StoreConflictException.class);
    assertThat(runs).hasValue(1);
  }

  /** Fails after two seconds, like a connection pool whose database is down. */
  private String failSlowly() {
    runs.incrementAndGet();
    long end = System.nanoTime() + Duration.ofSeconds(2).toNanos();
    while (System.nanoTime() < end) {
      Thread.onSpinWait();
    }
    throw new StoreUnavailableException("the database is away");
  }

  @Test
  @Tag("everything")
  void queryFailsWithinSecondsDuringOutage() {
    var retry = new RetryPolicy(Duration.ofMinutes(1));
    Deadline deadline = Deadline.ofQuery(Duration.ofMinutes(1));
    assertThatThrownBy(() -> retry.run(deadline, this::failSlowly))
        .isInstanceOf(StoreUnavailableException.class);
    assertThat(runs).hasValue(1);
  }

  /** A retry is unsafe, because the interrupt may have ended the application's transaction. */
  @Test
  void interruptInJoinedTransactionIsNotRetried() {
    RetryPolicy retry = RetryPolicy.forJoinedTransaction(Duration.ofSeconds(10));
    assertThatThrownBy(() -> retry.run(this::interruptedInTheFirstRun)).hasMessage("interrupted");
    assertThat(Thread.interrupted()).as("the flag on return").isTrue();
    assertThat(runs).hasValue(1);
  }

  @Test
  void nonTransientFailureIsNotRetried() {
    assertThatThrownBy(
            () ->
                new RetryPolicy(Duration.ofSeconds(10))
                    .run(
                        () -> {
                          runs.incrementAndGet();
                          throw new StoreException("the disk is full");
                        }))
        .hasMessage("the disk is full");
    assertThat(runs).hasValue(1);
  }

  @Test
  void interruptFlagIsClearedDuringWorkAndThenRestored() {
    Thread.currentThread().interrupt();
    boolean seen = new RetryPolicy(Duration.ofSeconds(10)).run(Thread::interrupted);
    assertThat(Thread.interrupted()).as("the flag on return").isTrue();
    assertThat(seen).as("the flag in the work").isFalse();
  }

  @Test
  void failureCausedByInterruptIsRetried() {
    String result = new RetryPolicy(Duration.ofSeconds(10)).run(this::interruptedInTheFirstRun);
    assertThat(Thread.interrupted()).as("the flag on return").isTrue();
    assertThat(result).isEqualTo("done");
  }

  private String interruptedInTheFirstRun() {
    if (runs.incrementAndGet() == 1) {
      Thread.currentThread().interrupt();
      throw new StoreException("interrupted");
    }
    return "done";
  }

  @Test
  void interruptFlagIsRestoredAfterFailure() {
    assertThatThrownBy(
            () -> new RetryPolicy(Duration.ofNanos(1)).run(this::interruptedInTheFirstRun))
        .hasMessage("interrupted");
    assertThat(Thread.interrupted()).as("the flag on return").isTrue();
  }
}
