package io.orderingengine.internal.engine.execution.group;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which queued command runs next. New demand yields to the other commands, so that the shop
 * finishes purchases before it starts more, but keeps an eighth of the rows. Within each class,
 * commands run first come, first served.
 *
 * <p>Thread-safe and without locks, but only one thread at a time may call {@link #next} and {@link
 * #take}.
 */
final class WaitingCommands {
  private static final int OTHER_ROWS_PER_DEMAND_ROW = 7;

  private final Queue<QueuedCommand<?>> others = new ConcurrentLinkedQueue<>();

  /** New demand that has had its turn, and then waited for a locked row or a second read. */
  private final Queue<QueuedCommand<?>> resumed = new ConcurrentLinkedQueue<>();

  private final Queue<QueuedCommand<?>> arrivals = new ConcurrentLinkedQueue<>();
  private final AtomicInteger otherCount = new AtomicInteger();
  private final AtomicInteger demandCount = new AtomicInteger();
  private final AtomicLong positions = new AtomicLong();
  private final int maxRowsPerGroup;

  /** The rows of other commands that have run while new demand was waiting for its share. */
  private long yieldedRows;

  WaitingCommands(int maxRowsPerGroup) {
    this.maxRowsPerGroup = maxRowsPerGroup;
  }

  void add(QueuedCommand<?> command) {
    command.position = positions.incrementAndGet();
    countOf(command).incrementAndGet();
    queueOf(command).add(command);
  }

  boolean remove(QueuedCommand<?> command) {
    boolean removed = queueOf(command).remove(command);
    if (removed) {
      countOf(command).decrementAndGet();
    }
    return removed;
  }

  private Queue<QueuedCommand<?>> queueOf(QueuedCommand<?> command) {
    if (command.isArrival()) {
      return arrivals;
    }
    return command.isNewDemand() ? resumed : others;
  }

  private AtomicInteger countOf(QueuedCommand<?> command) {
    return command.isNewDemand() ? demandCount : otherCount;
  }

  int size() {
    return otherCount.get() + demandCount.get();
  }

  /** Returns the number of waiting commands in this command's class. */
  int sizeOfClass(QueuedCommand<?> command) {
    return countOf(command).get();
  }

  /** Returns when the first waiting arrival was queued, or {@code now} if there is none. */
  long oldestArrivalAt(long now) {
    QueuedCommand<?> oldest = arrivals.peek();
    return oldest == null ? now : oldest.queuedAt();
  }

  Stream<QueuedCommand<?>> all() {
    return Stream.of(others, resumed, arrivals).flatMap(Queue::stream);
  }

  /** Returns the command whose turn it is, without removing it. */
  @Nullable QueuedCommand<?> next() {
    QueuedCommand<?> other = others.peek();
    QueuedCommand<?> first = resumed.peek();
    QueuedCommand<?> demand = first == null ? arrivals.peek() : first;
    if (demand == null || other == null) {
      yieldedRows = 0;
      return demand == null ? other : demand;
    }
    return yieldedRows >= OTHER_ROWS_PER_DEMAND_ROW * weight(demand) ? demand : other;
  }

  /** Removes the {@link #next} command, and returns false if it was withdrawn meanwhile. */
  boolean take(QueuedCommand<?> command) {
    long change = weight(command) * (command.isNewDemand() ? -OTHER_ROWS_PER_DEMAND_ROW : 1);
    yieldedRows = Math.max(0, yieldedRows + change);
    return remove(command);
  }

  private long weight(QueuedCommand<?> command) {
    return Math.min(command.rows(), maxRowsPerGroup);
  }
}
