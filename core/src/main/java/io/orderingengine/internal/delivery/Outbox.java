package io.orderingengine.internal.delivery;

import io.orderingengine.check.ExponentialBackoff;
import io.orderingengine.check.ThrottledLogger;
import io.orderingengine.event.Delivery;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.delivery.EventBatch.Progress;
import io.orderingengine.internal.execution.IdBlocks;
import io.orderingengine.internal.execution.Retry;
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
 * The event outbox in the store. Several processes can deliver from it without taking the same
 * events. Thread-safe.
 *
 * <p>A process leases buckets while it delivers their events, usually for some milliseconds, so an
 * event costs no write except its deletion. A subject whose handler is slow or has failed gets its
 * own delay, and no longer blocks its bucket. If the process dies, both expire.
 *
 * <p>Ids are unique, but not in commit order, so it never skips to "everything after the last id".
 */
public final class Outbox {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.events");

  /** How long a process may hang or be dead before others deliver its events. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  /** A lease that ends later than this was written by a clock that is ahead, and is ignored. */
  private static final Duration LONGEST_LEASE = LEASE.multipliedBy(10);

  /** The part of a lease that must be left when its use begins. */
  private static final Duration HALF_A_LEASE = LEASE.dividedBy(2);

  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofHours(1));

  /** How many delayed events are looked through for those whose failure's cause is over. */
  private static final int MAX_EARLY = 5_000;

  /** The lease end of a free bucket: in the past for every clock. */
  private static final Instant FREE = Instant.EPOCH;

  private static final RowKeys BUCKETS = keysOfBuckets();

  private final OrderingStore store;
  private final InstantSource clock;
  private final IdBlocks ids;
  private final Retry retry;
  private final FreshEvents fresh;
  private final Recoveries recoveries = new Recoveries();
  private final ThrottledLogger throttledLogger = new ThrottledLogger(LOGGER);

  public Outbox(OrderingStore store, InstantSource clock, IdBlocks ids, Retry retry) {
    this.store = store;
    this.clock = clock;
    this.ids = ids;
    this.retry = retry;
    fresh = new FreshEvents(store);
  }

  private static RowKeys keysOfBuckets() {
    RowKeys.Builder keys = RowKeys.builder();
    LongStream.range(0, EventRow.BUCKETS)
        .forEach(bucket -> keys.row(Table.EVENT_BUCKETS.key(bucket)));
    return keys.build();
  }

  /** Whether a process is currently delivering the event of a delay. */
  static boolean isLeased(EventDelayRow delay, Instant now) {
    Instant end = delay.retryAt();
    return delay.isBeingTried() && end != null && isLease(end, now);
  }

  private static boolean isLease(Instant end, Instant now) {
    return end.isAfter(now) && !end.isAfter(now.plus(LONGEST_LEASE));
  }

  /** The batches that a process has taken, and the buckets that it leases for them. */
  record Claim(List<EventBatch> batches, List<EventBucketRow> buckets) {
    static final Claim NOTHING = new Claim(List.of(), List.of());
  }

  /**
   * Takes events of subjects without a delay. The leases are read before the events and guarded by
   * the commit: if none has changed, nobody else has delivered these events.
   */
  Claim takeFresh(int limit) {
    Instant now = clock.instant();
    Map<Long, EventBucketRow> free = free(now);
    Map<Long, List<EventRow>> subjects = new LinkedHashMap<>();
    Map<Long, EventBucketRow> leased = new LinkedHashMap<>();
    for (EventRow event : fresh.read(limit)) {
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
    return take(changes, new Claim(batches, List.copyOf(leased.values())));
  }

  private Map<Long, EventBucketRow> free(Instant now) {
    List<EventBucketRow> all = buckets();
    if (all.isEmpty()) {
      addBuckets(now);
      all = buckets();
    }
    Map<Long, EventBucketRow> free = new LinkedHashMap<>();
    for (EventBucketRow bucket : all) {
      if (!isLease(bucket.leasedUntil(), now)) {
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

  /** Inserts the buckets before the very first delivery. */
  private void addBuckets(Instant now) {
    long first = ids.take(EventRow.BUCKETS, store);
    var changes = Changes.builder();
    LongStream.range(0, EventRow.BUCKETS)
        .mapToObj(number -> new EventBucketRow(first + number, number, 0, FREE, now))
        .forEach(bucket -> changes.insert(Table.EVENT_BUCKETS, bucket));
    take(changes, Claim.NOTHING);
  }

  /** Takes events whose delay is over, or whose failure's cause is. */
  Claim takeDelayed(int limit) {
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
    return take(changes, new Claim(batches, List.of()));
  }

  private List<EventDelayRow> due(Instant now, int limit) {
    List<EventDelayRow> due = store.queries().dueEventDelays(now, limit);
    if (due.size() == limit || recoveries.isEmpty()) {
      return due;
    }
    List<EventDelayRow> early =
        store.queries().dueEventDelays(now.plus(BACKOFF.max()), MAX_EARLY).stream()
            .filter(delay -> isEarly(delay, now) && recoveries.include(delay.reason()))
            .limit((long) limit - due.size())
            .toList();
    if (early.isEmpty()) {
      recoveries.clear();
    }
    return Stream.concat(due.stream(), early.stream()).toList();
  }

  private static boolean isEarly(EventDelayRow delay, Instant now) {
    return now.isBefore(Objects.requireNonNull(delay.retryAt())) && !isLeased(delay, now);
  }

  /**
   * Commits a claim. Returns an empty one if another process was faster or the commit took too
   * long.
   */
  private Claim take(Changes.Builder changes, Claim claim) {
    Changes all = changes.build();
    long begin = System.nanoTime();
    try {
      if (!all.isEmpty()) {
        store.commit(all);
      }
      boolean isFresh = System.nanoTime() - begin < HALF_A_LEASE.toNanos();
      return isFresh ? claim : Claim.NOTHING;
    } catch (StoreConflictException quicker) {
      return Claim.NOTHING;
    }
  }

  /**
   * Writes the results of batches and releases the buckets. If this process has hung for so long
   * that its leases ran out, it deletes the delivered events and leaves the rest to others.
   *
   * @return the number of delivered events
   */
  int settle(Collection<EventBatch> batches, List<EventBucketRow> buckets, Delivery delivery) {
    Instant now = clock.instant();
    var deletions = Changes.builder();
    var changes = Changes.builder();
    int delivered = 0;
    for (EventBatch batch : batches) {
      Progress progress = batch.stop();
      progress.delivered().forEach(event -> deletions.delete(Table.EVENTS, event));
      delivered += progress.delivered().size();
      recoveries.note(batch.delay(), progress);
      delay(batch, progress, delivery, now, changes);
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

  /** Inserts, updates or deletes the delay of the batch's subject. */
  private void delay(
      EventBatch batch,
      Progress progress,
      Delivery delivery,
      Instant now,
      Changes.Builder changes) {
    EventDelayRow present = batch.delay();
    EventDelayRow next = next(batch, progress, delivery, now);
    if (next != null) {
      batch.delay(next);
    }
    if (present == null && next != null) {
      changes.insert(Table.EVENT_DELAYS, next);
    } else if (present != null && next == null) {
      changes.delete(Table.EVENT_DELAYS, present);
    } else if (present != null && next != null && !present.equals(next)) {
      changes.update(Table.EVENT_DELAYS, present, next);
    }
  }

  private @Nullable EventDelayRow next(
      EventBatch batch, Progress progress, Delivery delivery, Instant now) {
    EventDelayRow present = batch.delay();
    EventRow event = progress.next();
    boolean isDone =
        present == null
            ? progress.failure() == null && !progress.isRunning()
            : event != null && event.id() != present.eventId();
    if (event == null || isDone) {
      return null;
    }
    if (present == null) {
      long id = retry.run(() -> ids.take(1, store));
      present = new EventDelayRow(id, batch.subject(), event.id(), 0, null, now, now, true);
    }
    if (progress.failure() != null) {
      return failed(present, progress.failure(), delivery, now);
    }
    if (!progress.isRunning()) {
      return present.leasedUntil(now);
    }
    boolean lasts = isLease(Objects.requireNonNull(present.retryAt()), now.plus(HALF_A_LEASE));
    return lasts ? present : present.leasedUntil(now.plus(LEASE));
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

  /** Logs at most one line a minute, because many events tend to fail at once. */
  private void warn(EventDelayRow delay, String reason) {
    throttledLogger.warn(
        "event {0} could not be delivered and will be retried: {1}",
        String.valueOf(delay.eventId()), reason);
  }
}
