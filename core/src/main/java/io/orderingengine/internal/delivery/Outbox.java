package io.orderingengine.internal.delivery;

import io.orderingengine.event.Delivery;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.delivery.EventBatch.Progress;
import io.orderingengine.internal.execution.IdAllocator;
import io.orderingengine.internal.execution.RetryPolicy;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventBucketRow;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.support.ExponentialBackoff;
import io.orderingengine.support.ThrottledLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The transactional outbox. Several processes can deliver from it without claiming the same events.
 * Thread-safe.
 *
 * <p>Events are partitioned into buckets. A process leases buckets while it delivers their events,
 * usually for a few milliseconds. The only write per event is therefore its deletion.
 *
 * <p>If the handler is slow or fails for one entity, such as an order, that entity gets an {@code
 * event_delay} row. The row holds back the entity's events and has its own lease, so the rest of
 * the bucket is not blocked. If the process dies, both kinds of lease expire.
 *
 * <p>The outbox keeps no cursor at the last delivered id, because ids are not assigned in commit
 * order.
 */
public final class Outbox {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.events");

  /**
   * The lease duration. After this time, other processes may deliver the events of a stalled or
   * dead process.
   */
  static final Duration LEASE = Duration.ofSeconds(30);

  /**
   * The longest plausible lease. A longer lease is ignored, because it must have been written by a
   * process whose clock runs ahead.
   */
  private static final Duration MAX_LEASE = LEASE.multipliedBy(10);

  /** A lease is used only if at least this much of its time remains. */
  private static final Duration MIN_REMAINING_LEASE = LEASE.dividedBy(2);

  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofHours(1));

  /**
   * The maximum number of {@code event_delay} rows to scan for early retries. An event is retried
   * early when the cause of its failure is resolved.
   */
  private static final int MAX_EARLY_RETRY_SCAN = 5_000;

  /**
   * The expiry time that marks an outbox partition as not leased. This time is in the past on every
   * clock.
   */
  private static final Instant FREE = Instant.EPOCH;

  private static final RowKeys BUCKETS = keysOfBuckets();

  private final OrderingStore store;
  private final InstantSource clock;
  private final IdAllocator ids;
  private final RetryPolicy retry;
  private final UndelayedEventReader undelayedEvents;
  private final OutboxProbe probe;
  private final RecoveryDetector recoveryDetector = new RecoveryDetector();
  private final ThrottledLogger throttledLogger = new ThrottledLogger(LOGGER);

  public Outbox(OrderingStore store, InstantSource clock, IdAllocator ids, RetryPolicy retry) {
    this.store = store;
    this.clock = clock;
    this.ids = ids;
    this.retry = retry;
    undelayedEvents = new UndelayedEventReader(store);
    probe = new OutboxProbe(store, clock);
  }

  public OutboxProbe probe() {
    return probe;
  }

  private static RowKeys keysOfBuckets() {
    RowKeys.Builder keys = RowKeys.builder();
    LongStream.range(0, EventRow.BUCKETS)
        .forEach(bucket -> keys.row(Table.EVENT_BUCKETS.key(bucket)));
    return keys.build();
  }

  /** Returns whether a process is currently delivering the delayed event under a valid lease. */
  static boolean isLeased(EventDelayRow delay, Instant now) {
    Instant end = delay.retryAt();
    return delay.isBeingTried() && end != null && isActiveLease(end, now);
  }

  private static boolean isActiveLease(Instant end, Instant now) {
    return end.isAfter(now) && !end.isAfter(now.plus(MAX_LEASE));
  }

  /**
   * The event batches that a process has claimed, and the outbox partitions (buckets) that it has
   * leased for them.
   */
  record Claim(List<EventBatch> batches, List<EventBucketRow> buckets) {
    static final Claim NOTHING = new Claim(List.of(), List.of());
  }

  /**
   * Claims events that no {@code event_delay} row holds back. The partition leases are read before
   * the events, and the commit checks that those leases are unchanged. A successful commit
   * therefore proves that no other process has delivered these events.
   */
  Claim claimUndelayed(int limit) {
    Instant now = clock.instant();
    Map<Long, EventBucketRow> free = freeBuckets(now);
    Map<Long, List<EventRow>> subjects = new LinkedHashMap<>();
    Map<Long, EventBucketRow> leased = new LinkedHashMap<>();
    for (EventRow event : undelayedEvents.read(limit)) {
      EventBucketRow bucket = free.get(event.leasedBucket());
      if (bucket != null) {
        subjects.computeIfAbsent(EventSubject.of(event), none -> new ArrayList<>()).add(event);
        leased.put(event.leasedBucket(), bucket.leasedUntil(now.plus(LEASE)));
      }
    }
    var changes = Changes.builder();
    leased.forEach(
        (number, after) ->
            changes.update(Table.EVENT_BUCKETS, Objects.requireNonNull(free.get(number)), after));
    List<EventBatch> batches =
        subjects.values().stream().map(events -> new EventBatch(events, null)).toList();
    return commitClaim(changes, new Claim(batches, List.copyOf(leased.values())));
  }

  private Map<Long, EventBucketRow> freeBuckets(Instant now) {
    List<EventBucketRow> all = buckets();
    if (all.isEmpty()) {
      addBuckets(now);
      all = buckets();
    }
    Map<Long, EventBucketRow> free = new LinkedHashMap<>();
    for (EventBucketRow bucket : all) {
      if (!isActiveLease(bucket.leasedUntil(), now)) {
        free.put(bucket.bucket(), bucket);
      }
    }
    return free;
  }

  private List<EventBucketRow> buckets() {
    Rows rows = store.read(BUCKETS);
    return BUCKETS.uniqueKeys().stream()
        .map(rows::find)
        .filter(Objects::nonNull)
        .map(Table.EVENT_BUCKETS.rowType()::cast)
        .toList();
  }

  /**
   * Inserts one lease row per outbox partition (bucket). Needed only before the shop's first
   * delivery.
   */
  private void addBuckets(Instant now) {
    long first = ids.allocate(EventRow.BUCKETS, store);
    var changes = Changes.builder();
    LongStream.range(0, EventRow.BUCKETS)
        .mapToObj(number -> new EventBucketRow(first + number, number, 0, FREE, now))
        .forEach(bucket -> changes.insert(Table.EVENT_BUCKETS, bucket));
    commitClaim(changes, Claim.NOTHING);
  }

  /**
   * Claims the delayed events that are ready for a retry. An event is ready when its retry time has
   * come, or when the cause of its failure appears to be resolved.
   */
  Claim claimDelayed(int limit) {
    Instant now = clock.instant();
    List<EventDelayRow> due = due(now, limit);
    if (due.isEmpty()) {
      return Claim.NOTHING;
    }
    RowKeys.Builder keys = RowKeys.builder();
    due.forEach(delay -> keys.row(Table.EVENTS, delay.eventId()));
    Rows events = store.read(keys.build());
    var changes = Changes.builder();
    List<EventBatch> batches = new ArrayList<>();
    for (EventDelayRow delay : due) {
      EventRow event = events.find(Table.EVENTS, delay.eventId());
      if (event == null) {
        changes.delete(Table.EVENT_DELAYS, delay);
      } else {
        EventDelayRow leased = delay.leasedUntil(now.plus(LEASE));
        changes.update(Table.EVENT_DELAYS, delay, leased);
        batches.add(new EventBatch(List.of(event), leased));
      }
    }
    return commitClaim(changes, new Claim(batches, List.of()));
  }

  private List<EventDelayRow> due(Instant now, int limit) {
    List<EventDelayRow> due = store.queries().dueEventDelays(now, limit);
    if (due.size() == limit || recoveryDetector.isEmpty()) {
      return due;
    }
    List<EventDelayRow> early =
        store.queries().dueEventDelays(now.plus(BACKOFF.max()), MAX_EARLY_RETRY_SCAN).stream()
            .filter(
                delay -> isBackingOff(delay, now) && recoveryDetector.isResolved(delay.reason()))
            .limit((long) limit - due.size())
            .toList();
    if (early.isEmpty()) {
      recoveryDetector.clear();
    }
    return Stream.concat(due.stream(), early.stream()).toList();
  }

  private static boolean isBackingOff(EventDelayRow delay, Instant now) {
    return now.isBefore(Objects.requireNonNull(delay.retryAt())) && !isLeased(delay, now);
  }

  /**
   * Commits the leases for the claimed events, and returns {@code claim}. Returns an empty claim if
   * another process took one of the leases first, or if the commit took at least half of the lease
   * duration.
   */
  private Claim commitClaim(Changes.Builder changes, Claim claim) {
    Changes all = changes.build();
    long begin = System.nanoTime();
    try {
      if (!all.isEmpty()) {
        store.commit(all);
      }
      boolean isInTime = System.nanoTime() - begin < MIN_REMAINING_LEASE.toNanos();
      return isInTime ? claim : Claim.NOTHING;
    } catch (StoreConflictException lostRace) {
      return Claim.NOTHING;
    }
  }

  /**
   * Stores the results of the batches and releases the leased outbox partitions. If this process
   * has stalled and lost its leases, it only deletes the delivered events, and leaves the remaining
   * events to other processes.
   *
   * @return the number of delivered events
   */
  int storeResults(
      Collection<EventBatch> batches, List<EventBucketRow> buckets, Delivery delivery) {
    Instant now = clock.instant();
    var deletions = Changes.builder();
    var changes = Changes.builder();
    int delivered = 0;
    for (EventBatch batch : batches) {
      Progress progress = batch.stop();
      progress.delivered().forEach(event -> deletions.delete(Table.EVENTS, event));
      delivered += progress.delivered().size();
      recoveryDetector.recordResult(batch.delay(), progress);
      updateDelay(batch, progress, delivery, now, changes);
      if (batch.delay() != null || !recoveryDetector.isEmpty()) {
        probe.expectRetries();
      }
    }
    for (EventBucketRow bucket : buckets) {
      changes.update(Table.EVENT_BUCKETS, bucket, bucket.leasedUntil(FREE));
    }
    Changes deleted = deletions.build();
    Changes all = changes.add(deleted).build();
    if (!all.isEmpty()) {
      try {
        retry.commit(() -> store.commit(all));
      } catch (StoreGuardException leaseLost) {
        batches.forEach(EventBatch::abandon);
        retry.commit(() -> store.commit(deleted));
      }
    }
    return delivered;
  }

  /**
   * Inserts, updates or deletes the {@code event_delay} row that holds back the batch's remaining
   * events.
   */
  private void updateDelay(
      EventBatch batch,
      Progress progress,
      Delivery delivery,
      Instant now,
      Changes.Builder changes) {
    EventDelayRow current = batch.delay();
    EventDelayRow next = nextDelay(batch, progress, delivery, now);
    if (next != null) {
      batch.delay(next);
    }
    if (current == null && next != null) {
      changes.insert(Table.EVENT_DELAYS, next);
    } else if (current != null && next == null) {
      changes.delete(Table.EVENT_DELAYS, current);
    } else if (current != null && next != null && !current.equals(next)) {
      changes.update(Table.EVENT_DELAYS, current, next);
    }
  }

  private @Nullable EventDelayRow nextDelay(
      EventBatch batch, Progress progress, Delivery delivery, Instant now) {
    EventDelayRow current = batch.delay();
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
      current = new EventDelayRow(id, batch.subject(), event.id(), 0, null, now, now, true);
    }
    if (progress.failure() != null) {
      return failed(current, progress.failure(), delivery, now);
    }
    if (!progress.isRunning()) {
      return current.leasedUntil(now);
    }
    boolean hasEnoughLease =
        isActiveLease(Objects.requireNonNull(current.retryAt()), now.plus(MIN_REMAINING_LEASE));
    return hasEnoughLease ? current : current.leasedUntil(now.plus(LEASE));
  }

  private EventDelayRow failed(EventDelayRow delay, String reason, Delivery delivery, Instant now) {
    long failures = delay.failures() + 1;
    if (failures < delivery.attempts()) {
      warn(delay, reason);
      return delay.failed(reason, now.plus(BACKOFF.delay(failures)));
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
        "event {0} could not be delivered and will be retried: {1}",
        String.valueOf(delay.eventId()), reason);
  }
}
