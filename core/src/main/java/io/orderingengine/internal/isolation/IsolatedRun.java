package io.orderingengine.internal.isolation;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.support.RefusedWrites;
import io.orderingengine.support.WorkItem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One run of a background loop, in which an item that fails does not stop the others. Thread-safe.
 *
 * <p>A batch that fails is split until the bad items stand alone. They become {@link Suspects},
 * which later runs leave out of their batches, and retry when they {@link #finish}. An outage
 * concerns all items, so it is thrown at once.
 */
public final class IsolatedRun {
  private static final int PARTS = 10;

  /** The time that a run may spend on items that fail, so that a locked table ends it too. */
  private static final Duration MAX_LOST_TIME = Duration.ofMinutes(1);

  /** The number of suspects that may fail again in one run, so that thousands cause no load. */
  private static final int MAX_FAILED_RETRIES = 100;

  private final Suspects suspects;
  private final Supervisor supervisor;

  private final List<Retry> postponed = new ArrayList<>();
  private final Set<WorkItem> failed = new LinkedHashSet<>();
  private final Set<WorkItem> setAside = new HashSet<>();
  private @Nullable RuntimeException firstFailure;
  private boolean hasNewSuspect;
  private long lostNanos;

  private record Retry(WorkItem item, long rank, Runnable work) {}

  IsolatedRun(Suspects suspects, Supervisor supervisor) {
    this.suspects = suspects;
    this.supervisor = supervisor;
  }

  /**
   * Processes items together if possible.
   *
   * @param work processes some of the items, and may be repeated for those of a failed call
   */
  public <T> void process(List<T> items, Function<T, WorkItem> name, Consumer<List<T>> work) {
    List<T> healthy = new ArrayList<>();
    for (T item : items) {
      long rank = suspects.rank(name.apply(item));
      if (rank == 0) {
        healthy.add(item);
      } else {
        postpone(new Retry(name.apply(item), rank, () -> attempt(List.of(item), name, work)));
      }
    }
    attempt(healthy, name, work);
  }

  /** Processes a single item. */
  public void process(WorkItem item, Runnable work) {
    process(List.of(item), same -> same, same -> work.run());
  }

  private synchronized void postpone(Retry retry) {
    if (setAside.add(retry.item)) {
      postponed.add(retry);
    }
  }

  private <T> void attempt(List<T> items, Function<T, WorkItem> name, Consumer<List<T>> work) {
    if (items.isEmpty() || isOver()) {
      return;
    }
    long start = System.nanoTime();
    try {
      work.accept(items);
    } catch (RuntimeException failure) {
      if (isOutage(failure)) {
        throw failure;
      } else if (items.size() == 1) {
        fail(name.apply(items.get(0)), failure, System.nanoTime() - start);
      } else {
        int size = (items.size() + PARTS - 1) / PARTS;
        for (int from = 0; from < items.size(); from += size) {
          attempt(items.subList(from, Math.min(from + size, items.size())), name, work);
        }
      }
    }
  }

  /** Returns whether a failure says nothing about the items. */
  public static boolean isOutage(RuntimeException failure) {
    return failure instanceof StoreUnavailableException
        || failure instanceof OutcomeUnknownException
        || failure.getCause() instanceof ShopOverloadedException
        || RefusedWrites.isMarked(failure);
  }

  /** Records the failure of an item, unless it has already failed in this run. */
  public void fail(WorkItem item, RuntimeException cause) {
    fail(item, cause, 0);
  }

  private synchronized void fail(WorkItem item, RuntimeException cause, long nanos) {
    lostNanos += nanos;
    setAside.add(item);
    if (failed.add(item)) {
      hasNewSuspect |= suspects.add(item);
      RuntimeException failure = item.attachTo(naming(item, cause));
      firstFailure = Objects.requireNonNullElse(firstFailure, failure);

      supervisor.onFailure().accept(failure);
    }
  }

  /** Keeps the types that an application may handle. */
  private static RuntimeException naming(WorkItem item, RuntimeException cause) {
    String message = item + " failed: " + Objects.requireNonNullElse(cause.getMessage(), cause);
    if (cause instanceof DamagedRowException) {
      return cause;
    } else if (cause instanceof StoreTimeoutException) {
      return new StoreTimeoutException(message, cause);
    } else if (cause instanceof StoreConflictException) {
      return new StoreConflictException(message, cause);
    }
    return cause instanceof StoreException
        ? new StoreException(message, cause)
        : new IllegalStateException(message, cause);
  }

  /** Returns whether an item has failed or was postponed. A repeated search must skip it. */
  public synchronized boolean isSetAside(WorkItem item) {
    return setAside.contains(item);
  }

  public synchronized int setAsideCount() {
    return setAside.size();
  }

  /** Returns whether the run processes no further items. */
  public boolean isOver() {
    return supervisor.isStopped().getAsBoolean() || hasLostTooMuchTime();
  }

  private synchronized boolean hasLostTooMuchTime() {
    return lostNanos >= MAX_LOST_TIME.toNanos();
  }

  /** Retries the postponed items, the one that has waited longest first, and logs all failures. */
  public void finish() {
    try {
      int failedAgain = 0;
      for (Retry retry : takePostponed()) {
        if (!isOver() && failedAgain < MAX_FAILED_RETRIES) {
          retry.work.run();
          failedAgain += suspects.removeUnlessFailedAgain(retry.item, retry.rank) ? 0 : 1;
        }
      }
    } finally {
      log();
    }
  }

  private synchronized List<Retry> takePostponed() {
    List<Retry> all = postponed.stream().sorted(Comparator.comparingLong(Retry::rank)).toList();
    postponed.clear();
    return all;
  }

  private synchronized void log() {
    if (firstFailure != null) {
      suspects.log(failed, hasNewSuspect, firstFailure);
    }
  }
}
