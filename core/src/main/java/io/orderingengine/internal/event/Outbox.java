package io.orderingengine.internal.event;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.execution.IdAllocator;
import io.orderingengine.internal.engine.execution.RetryPolicy;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventBucketRow;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.support.WorkItem;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.LongStream;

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

  /**
   * The lease duration. After this time, other processes may deliver the events of a stalled or
   * dead process.
   */
  static final Duration LEASE = Duration.ofSeconds(30);

  /**
   * The longest plausible lease. A longer lease is ignored, because it must have been written by a
   * process whose clock runs ahead.
   */
  static final Duration MAX_LEASE = LEASE.multipliedBy(10);

  /** A lease is used only if at least this much of its time remains. */
  static final Duration MIN_REMAINING_LEASE = LEASE.dividedBy(2);

  /**
   * How long a round may look for the rows that are not locked. This is less than {@link
   * #MIN_REMAINING_LEASE}, so that its leases last. One locked row can cost four lock timeouts,
   * which take a second each on MySQL.
   */
  static final Duration MAX_ISOLATION_TIME = Duration.ofSeconds(10);

  /**
   * The expiry time that marks an outbox partition as not leased. This time is in the past on every
   * clock.
   */
  static final Instant FREE = Instant.EPOCH;

  private static final RowKeys BUCKETS = keysOfBuckets();

  private final OrderingStore store;
  private final InstantSource clock;
  private final IdAllocator ids;

  private final UndelayedEventReader undelayedEvents;
  private final OutboxProbe probe;
  private final RetryFinder retries;
  private final DeliveryResults results;
  private final Suspects unleased = new Suspects("io.orderingengine.events", "cannot be leased");

  public Outbox(OrderingStore store, InstantSource clock, IdAllocator ids, RetryPolicy retry) {
    this.store = store;
    this.clock = clock;
    this.ids = ids;
    var recovery = new RecoveryDetector();
    retries = new RetryFinder(store, recovery);
    undelayedEvents = new UndelayedEventReader(store);
    probe = new OutboxProbe(store, clock, recovery);
    results = new DeliveryResults(store, clock, ids, retry, recovery, probe);
  }

  public OutboxProbe probe() {
    return probe;
  }

  DeliveryResults results() {
    return results;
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

  static boolean isActiveLease(Instant end, Instant now) {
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
  Claim claimUndelayed(int limit, Supervisor supervisor) {
    Instant now = clock.instant();
    Map<Long, EventBucketRow> free = freeBuckets(now);
    List<EventRow> events = undelayedEvents.read(limit);
    List<EventBucketRow> wanted =
        events.stream()
            .map(event -> free.get(event.leasedBucket()))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    List<EventBucketRow> leased =
        lease(
            wanted,
            bucket -> new WorkItem("event bucket", bucket.bucket()),
            (bucket, changes) ->
                changes.update(Table.EVENT_BUCKETS, bucket, bucket.leasedUntil(now.plus(LEASE))),
            supervisor);
    Map<Long, List<EventRow>> subjects = new LinkedHashMap<>();
    for (EventRow event : events) {
      if (leased.contains(free.get(event.leasedBucket()))) {
        subjects.computeIfAbsent(EventSubject.of(event), none -> new ArrayList<>()).add(event);
      }
    }
    return new Claim(
        subjects.values().stream().map(EventBatch::new).toList(),
        leased.stream().map(bucket -> bucket.leasedUntil(now.plus(LEASE))).toList());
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
    var unused = tryCommit(changes);
  }

  /** Claims the delayed events that are {@linkplain RetryFinder ready for a retry}. */
  Claim claimDelayed(int limit, Supervisor supervisor) {
    Instant now = clock.instant();
    List<RetryFinder.Retry> due = retries.find(now, limit + unleased.size());
    if (due.isEmpty()) {
      return Claim.NOTHING;
    }
    RowKeys.Builder keys = RowKeys.builder();
    due.forEach(retry -> keys.row(Table.EVENTS, retry.delay().eventId()));
    Rows events = store.read(keys.build());
    BiConsumer<RetryFinder.Retry, Changes.Builder> lease =
        (retry, changes) -> {
          EventDelayRow delay = retry.delay();
          if (events.find(Table.EVENTS, delay.eventId()) == null) {
            changes.delete(Table.EVENT_DELAYS, delay);
          } else {
            changes.update(Table.EVENT_DELAYS, delay, delay.leasedUntil(now.plus(LEASE)));
          }
        };
    List<EventBatch> batches = new ArrayList<>();
    for (RetryFinder.Retry retry :
        lease(due, each -> EventBatch.itemOf(each.delay().subjectId()), lease, supervisor)) {
      EventRow event = events.find(Table.EVENTS, retry.delay().eventId());
      if (event != null) {
        batches.add(
            new EventBatch(event, retry.delay().leasedUntil(now.plus(LEASE)), retry.scheduledAt()));
      }
    }
    return new Claim(batches, List.of());
  }

  /**
   * Commits leases, and returns the rows that this process has got. It gets none of a commit in
   * which another process was first, and none at all if half of the lease has passed meanwhile.
   */
  private <T> List<T> lease(
      List<T> rows,
      Function<T, WorkItem> name,
      BiConsumer<T, Changes.Builder> lease,
      Supervisor supervisor) {
    Deadline usable = Deadline.after(MIN_REMAINING_LEASE);
    List<T> leased = new ArrayList<>();
    IsolatedRun run =
        unleased.begin(supervisor.until(Deadline.after(MAX_ISOLATION_TIME)::isExpired));
    run.process(
        rows,
        name,
        some -> {
          var changes = Changes.builder();
          some.forEach(row -> lease.accept(row, changes));
          leased.addAll(tryCommit(changes) ? some : List.of());
        });
    run.finish();
    return usable.isExpired() ? List.of() : leased;
  }

  private boolean tryCommit(Changes.Builder changes) {
    try {
      store.commit(changes.build());
      return true;
    } catch (StoreConflictException lostRace) {
      return false;
    }
  }
}
