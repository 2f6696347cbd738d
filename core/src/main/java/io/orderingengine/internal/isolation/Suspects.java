package io.orderingengine.internal.isolation;

import io.orderingengine.support.Truncate;
import io.orderingengine.support.WorkItem;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The items of one background loop whose last attempt has failed. Later runs try them last, so that
 * they cannot use up every run before the healthy items. Losing this state only costs time.
 * Thread-safe.
 */
public final class Suspects {
  private static final int MAX_SIZE = 10_000;
  private static final Duration REPEAT_WARNING_AFTER = Duration.ofMinutes(1);

  private final Logger logger;
  private final String failureText;

  /** The number of each item's latest failure, oldest first. */
  private final Map<WorkItem, Long> lastFailures = new LinkedHashMap<>();

  private long failures;
  private long warnedAt = System.nanoTime();

  /** Creates an empty set. {@code failureText} follows the failed items in the log. */
  public Suspects(String loggerName, String failureText) {
    logger = System.getLogger(loggerName);
    this.failureText = failureText;
  }

  public IsolatedRun begin(Supervisor supervisor) {
    return new IsolatedRun(this, supervisor);
  }

  public synchronized int size() {
    return lastFailures.size();
  }

  /** Returns a number that grows with the time of the item's last failure, or 0 without one. */
  synchronized long rank(WorkItem item) {
    return lastFailures.getOrDefault(item, 0L);
  }

  /** Records a failure, and returns whether the item was healthy before. */
  synchronized boolean add(WorkItem item) {
    boolean isNew = lastFailures.remove(item) == null;
    lastFailures.put(item, ++failures);
    if (lastFailures.size() > MAX_SIZE) {
      lastFailures.remove(lastFailures.keySet().iterator().next());
    }
    return isNew;
  }

  /** Returns false if the item has failed again since it had this rank. */
  synchronized boolean removeUnlessFailedAgain(WorkItem item, long rank) {
    return lastFailures.remove(item, rank);
  }

  /** Logs a run's failed items. Items that keep failing cause one warning per minute. */
  void log(Collection<WorkItem> items, boolean hasNewItem, Throwable first) {
    String names = items.stream().map(WorkItem::toString).collect(Collectors.joining(", "));
    logger.log(
        isWarningDue(hasNewItem) ? Level.WARNING : Level.DEBUG,
        Truncate.toLength(names, 1_000) + " " + failureText,
        first);
  }

  private synchronized boolean isWarningDue(boolean hasNewItem) {
    long now = System.nanoTime();
    boolean isDue = hasNewItem || now - warnedAt >= REPEAT_WARNING_AFTER.toNanos();
    warnedAt = isDue ? now : warnedAt;
    return isDue;
  }
}
