package io.orderingengine.internal.event;

import io.orderingengine.event.Delivery;
import io.orderingengine.exception.StoreException;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.execution.IdAllocator;
import io.orderingengine.internal.engine.execution.RetryPolicy;
import io.orderingengine.internal.event.EventBatch.Progress;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventBucketRow;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.support.ThrottledLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stores what became of claimed events, and schedules their retries. Thread-safe. */
final class DeliveryResults {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.events");

  private final OrderingStore store;
  private final InstantSource clock;
  private final IdAllocator ids;
  private final RetryPolicy retry;
  private final RecoveryDetector recovery;
  private final OutboxProbe probe;
  private final ThrottledLogger throttledLogger = new ThrottledLogger(LOGGER);
  private final Suspects undeleted =
      new Suspects("io.orderingengine.events", "cannot have its delivered events deleted");

  private record Result(EventBatch batch, @Nullable EventDelayRow claimed, Progress progress) {}

  DeliveryResults(
      OrderingStore store,
      InstantSource clock,
      IdAllocator ids,
      RetryPolicy retry,
      RecoveryDetector recovery,
      OutboxProbe probe) {
    this.store = store;
    this.clock = clock;
    this.ids = ids;
    this.retry = retry;
    this.recovery = recovery;
    this.probe = probe;
  }

  /**
   * Stores the results of the batches and releases the leased outbox partitions, normally with one
   * commit. If this process has stalled and lost its leases, it only deletes the delivered events,
   * and leaves the remaining events to other processes.
   *
   * @return the number of delivered events
   */
  int store(
      Collection<EventBatch> batches,
      List<EventBucketRow> buckets,
      Delivery delivery,
      Supervisor supervisor) {
    Instant now = clock.instant();

    List<Result> results = new ArrayList<>();
    Map<Result, Changes> delays = new HashMap<>();
    for (EventBatch batch : batches) {
      var result = new Result(batch, batch.delay(), batch.stop());
      results.add(result);
      recovery.recordResult(result.claimed, result.progress);
      delays.put(result, updateDelay(result, delivery, now));
      if (batch.delay() != null || recovery.mayHaveEarlyRetries(now)) {
        probe.expectRetries();
      }
    }
    var rest = Changes.builder();
    buckets.forEach(
        bucket -> rest.update(Table.EVENT_BUCKETS, bucket, bucket.leasedUntil(Outbox.FREE)));
    Changes releases = rest.build();
    try {
      commit(Changes.builder().add(releases).add(deletions(results)), results, delays);
    } catch (StoreException failure) {
      if (IsolatedRun.isOutage(failure)) {
        throw failure;
      }
      for (Result kept : deleteSeparately(results, supervisor)) {
        delays.put(kept, holdBack(kept, delivery, now));
      }
      commitUnlessLeaseLost(releases, results, delays);
    }
    return results.stream().mapToInt(result -> result.progress.delivered().size()).sum();
  }

  private void commitUnlessLeaseLost(
      Changes releases, List<Result> results, Map<Result, Changes> delays) {
    try {
      commit(Changes.builder().add(releases), results, delays);
    } catch (StoreGuardException leaseLost) {
      results.forEach(result -> result.batch.abandon());
    }
  }

  private void commit(Changes.Builder changes, List<Result> results, Map<Result, Changes> delays) {
    results.forEach(result -> changes.add(Objects.requireNonNull(delays.get(result))));
    commit(changes.build());
  }

  private void commit(Changes changes) {
    if (!changes.isEmpty()) {
      retry.commit(() -> store.commit(changes));
    }
  }

  private static Changes deletions(List<Result> results) {
    var changes = Changes.builder();
    results.forEach(
        result ->
            result.progress.delivered().forEach(event -> changes.delete(Table.EVENTS, event)));
    return changes.build();
  }

  /** Deletes the delivered events, and returns the results whose events cannot be deleted. */
  private List<Result> deleteSeparately(List<Result> results, Supervisor supervisor) {
    List<Result> left = new ArrayList<>(results);
    left.removeIf(result -> result.progress.delivered().isEmpty());
    IsolatedRun run =
        undeleted.begin(supervisor.until(Deadline.after(Outbox.MAX_ISOLATION_TIME)::isExpired));
    run.process(
        List.copyOf(left),
        result -> EventBatch.itemOf(result.batch.subject()),
        some -> {
          commit(deletions(some));
          left.removeAll(some);
        });
    run.finish();
    return left;
  }

  /**
   * Treats an event that cannot be deleted as a failed delivery, or every round would repeat it.
   */
  private Changes holdBack(Result result, Delivery delivery, Instant now) {
    result.batch.abandon();
    EventRow first = result.progress.delivered().get(0);
    String reason = "the event was delivered, but its row cannot be deleted";
    var failed = new Progress(List.of(), first, reason, false);
    recovery.recordResult(result.claimed, failed);
    probe.expectRetries();
    return updateDelay(new Result(result.batch, result.claimed, failed), delivery, now);
  }

  /** Returns the change of the {@code event_delay} row that holds back the remaining events. */
  private Changes updateDelay(Result result, Delivery delivery, Instant now) {
    var changes = Changes.builder();
    EventDelayRow current = result.claimed;
    EventDelayRow next = nextDelay(result, delivery, now);
    if (next != null) {
      result.batch.delay(next);
    }
    if (current == null && next != null) {
      changes.insert(Table.EVENT_DELAYS, next);
    } else if (current != null && next == null) {
      changes.delete(Table.EVENT_DELAYS, current);
    } else if (current != null && next != null && !current.equals(next)) {
      changes.update(Table.EVENT_DELAYS, current, next);
    }
    return changes.build();
  }

  private @Nullable EventDelayRow nextDelay(Result result, Delivery delivery, Instant now) {
    Progress progress = result.progress;
    EventDelayRow current = result.claimed;
    EventRow event = progress.next();
    boolean isDone =
        current == null
            ? progress.failure() == null && !progress.isRunning()
            : event != null && event.id() != current.eventId();
    if (event == null || isDone) {
      return null;
    }
    if (current == null) {
      long id = retry.run(() -> ids.allocate(1, store));
      current = new EventDelayRow(id, result.batch.subject(), event.id(), 0, null, now, now, true);
    }
    if (progress.failure() != null) {
      Instant scheduled = result.batch.scheduledRetry();
      return scheduled != null && scheduled.isAfter(now)
          ? failedEarly(current, progress.failure(), scheduled)
          : failed(current, progress.failure(), delivery, now);
    }
    if (!progress.isRunning()) {
      return current.leasedUntil(now);
    }
    boolean hasEnoughLease =
        Outbox.isActiveLease(
            Objects.requireNonNull(current.retryAt()), now.plus(Outbox.MIN_REMAINING_LEASE));
    return hasEnoughLease ? current : current.leasedUntil(now.plus(Outbox.LEASE));
  }

  /** An early retry is an extra attempt, so it changes neither the count nor the schedule. */
  private EventDelayRow failedEarly(EventDelayRow delay, String reason, Instant scheduled) {
    recovery.recordEarlyFailure(delay, clock.instant());
    return new EventDelayRow(
        delay.id(),
        delay.subjectId(),
        delay.eventId(),
        delay.failures(),
        reason,
        scheduled,
        delay.createdAt(),
        false);
  }

  private EventDelayRow failed(EventDelayRow delay, String reason, Delivery delivery, Instant now) {
    long failures = delay.failures() + 1;
    if (failures < delivery.attempts()) {
      warn(delay, reason);
      return delay.failed(reason, now.plus(RetryFinder.BACKOFF.delay(failures)));
    }
    LOGGER.log(
        Level.WARNING,
        "events of subject {0} became dead letters after {1} attempts to deliver event {2}: {3}",
        String.valueOf(EventSubject.id(delay.subjectId())),
        failures,
        String.valueOf(delay.eventId()),
        reason);
    return delay.failed(reason, null);
  }

  /** Logs a failed delivery, at most once per minute because many events tend to fail together. */
  private void warn(EventDelayRow delay, String reason) {
    throttledLogger.warn(
        "event {0} of {1} could not be delivered and will be retried: {2}",
        String.valueOf(delay.eventId()), EventBatch.itemOf(delay.subjectId()), reason);
  }
}
