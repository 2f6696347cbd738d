package io.orderingengine.internal.engine.gateway;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.LimitReachedException;
import io.orderingengine.internal.engine.execution.CommandBatch;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.RefusedRows;
import io.orderingengine.value.InvalidItem;
import io.orderingengine.value.Outcome;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of any number of items in {@link CommandBatch}es, one after the other, and
 * reports their outcomes in the input's sequence. Not thread-safe.
 *
 * <p>Batches shrink while they get little done, and grow again afterwards. So an item that is
 * damaged, is contended or needs further reads ends up alone, and then runs like a single call.
 *
 * @param <I> the type of the items
 */
public final class BulkJob<I, T> {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.bulk");
  private static final int MAX_ITEMS = 500;
  private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  private final MonitoredCall call;
  private final QueryGateway reader;
  private final Function<I, BulkItem<?, T>> commands;
  private final BiConsumer<I, Outcome<T>> onOutcome;

  /** The items that were taken from the input, and are not reported yet. */
  private final Deque<Entry<I, T>> window = new ArrayDeque<>();

  /**
   * The messages of the failed guards that no retry has ended, as of the application's unique
   * index.
   */
  private final Set<String> lastingConflicts = new HashSet<>();

  private int batchSize = MAX_ITEMS;
  private long reported;
  private long loggedAt = System.nanoTime();

  private static final class Entry<I, T> {
    final I item;

    /** Null if the item is invalid. */
    @Nullable BulkItem<?, T> command;

    @Nullable Outcome<T> outcome;

    Entry(I item) {
      this.item = item;
    }

    BulkItem<?, T> command() {
      return Objects.requireNonNull(command);
    }
  }

  private BulkJob(
      MonitoredCall call,
      QueryGateway reader,
      Function<I, BulkItem<?, T>> commands,
      BiConsumer<I, Outcome<T>> onOutcome) {
    this.call = call;
    this.reader = reader;
    this.commands = commands;
    this.onOutcome = onOutcome;
  }

  /**
   * Runs a job as one monitored call.
   *
   * @param onOutcome returns the receiver of the outcomes, which may add commands to that call
   */
  public static <I, T> void run(
      CommandGateway gateway,
      Iterable<? extends I> items,
      Function<I, BulkItem<?, T>> commands,
      Function<MonitoredCall, BiConsumer<I, Outcome<T>>> onOutcome) {
    var unused =
        gateway.run(
            "bulk",
            call -> {
              var job = new BulkJob<>(call, gateway.reader(), commands, onOutcome.apply(call));
              return Outcome.accepted(job.run(items.iterator()));
            });
  }

  /** Runs all items, and returns their number. */
  private long run(Iterator<? extends I> items) {
    while (items.hasNext() || !window.isEmpty()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException(
            "the job was interrupted after "
                + reported
                + " items: run the same input again to finish it");
      }
      while (window.size() < MAX_ITEMS && items.hasNext()) {
        window.add(entryOf(items.next()));
      }
      List<Entry<I, T>> next =
          window.stream().filter(entry -> entry.outcome == null).limit(batchSize).toList();
      if (next.size() == 1) {
        next.get(0).outcome = runAlone(next.get(0).command());
        batchSize = Math.min(MAX_ITEMS, 2 * batchSize);
      } else if (!next.isEmpty()) {
        int done = runTogether(next);
        batchSize =
            2 * done >= next.size()
                ? Math.min(MAX_ITEMS, 2 * batchSize)
                : Math.max(1, Math.max(2 * done, next.size() / 4));
      }
      report();
    }
    return reported;
  }

  private Entry<I, T> entryOf(I item) {
    var entry = new Entry<I, T>(item);
    try {
      entry.command = commands.apply(item);
    } catch (IllegalArgumentException problem) {
      entry.outcome = invalid(problem);
    }
    return entry;
  }

  /** Returns the number of commands that could decide. */
  private int runTogether(List<Entry<I, T>> entries) {
    List<BulkItem<?, T>> items = entries.stream().<BulkItem<?, T>>map(Entry::command).toList();
    BulkItem<?, T> first = items.get(0);
    Deadline deadline = reader.deadline();
    try {
      List<Command<T>> found = lookUp(first, queries -> first.lookUp(items, queries), deadline);
      var batch = new CommandBatch<>(found, reader.isJoined());
      List<Optional<Outcome<T>>> outcomes =
          call.run(new CommandCall<>(batch), deadline).orElseThrow();
      for (int i = 0; i < outcomes.size(); i++) {
        entries.get(i).outcome = unlessPreparation(found.get(i), outcomes.get(i).orElse(null));
      }
      return (int) outcomes.stream().filter(Optional::isPresent).count();
    } catch (RuntimeException failure) {
      if (failure instanceof StoreConflictException || isOfItem(failure)) {
        return 0;
      }
      throw failure;
    }
  }

  /** Returns whether an item, and not the store, is the cause of a failure. */
  private static boolean isOfItem(RuntimeException failure) {
    return failure instanceof IllegalArgumentException
        || failure instanceof DamagedRowException
        || failure instanceof LimitReachedException
        || failure instanceof StoreGuardException
        || RefusedRows.isMarked(failure);
  }

  private @Nullable Outcome<T> runAlone(BulkItem<?, T> item) {
    CommandLookup<T> lookup = item.singleLookup();
    Deadline deadline = reader.deadline();
    try {
      var command = new CommandCall<>(lookUp(item, lookup::command, deadline), lookup);
      command.giveUpEarlyOn(Set.copyOf(lastingConflicts));
      Outcome<T> outcome = call.run(command, deadline);
      return unlessPreparation(command.command(), outcome);
    } catch (RuntimeException failure) {
      if (!isOfItem(failure)) {
        throw failure;
      }
      if (failure instanceof StoreGuardException) {
        lastingConflicts.add(String.valueOf(failure.getMessage()));
      }
      return invalid(failure);
    }
  }

  /** Returns null if the item must run again. */
  private @Nullable Outcome<T> unlessPreparation(Command<T> command, @Nullable Outcome<T> outcome) {
    return outcome != null && outcome.isAccepted() && command.onlyPrepares() ? null : outcome;
  }

  private <R> R lookUp(BulkItem<?, T> item, Function<StoreQueries, R> query, Deadline deadline) {
    return item.lookup().needsLatestRows()
        ? reader.readLatest(query, deadline)
        : reader.read(query, deadline);
  }

  private static <T> Outcome<T> invalid(RuntimeException problem) {
    String message = problem.getMessage();
    return Outcome.rejected(new InvalidItem(message == null ? problem.toString() : message));
  }

  private void report() {
    for (Entry<I, T> first = window.peek();
        first != null && first.outcome != null;
        first = window.peek()) {
      window.remove();
      reported++;
      onOutcome.accept(first.item, first.outcome);
    }
    if (System.nanoTime() - loggedAt >= LOG_INTERVAL_NANOS) {
      loggedAt = System.nanoTime();
      LOGGER.log(Level.INFO, "A bulk job has finished {0} items so far", reported);
    }
  }
}
