package io.orderingengine.internal.event;

import io.orderingengine.event.Delivery;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.support.FailureStreak;
import io.orderingengine.support.ThrottledLogger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Delivers events with two dispatchers: one for new events, one for retries. */
public final class OutboxRelay {

  /**
   * The pause after a round that delivered events. The pause lets new events accumulate, so that
   * more events share the fixed cost of a round.
   */
  private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

  private static final Duration IDLE_PAUSE = Duration.ofMillis(250);
  private static final Duration FAILURE_PAUSE = Duration.ofSeconds(1);

  /**
   * How long after a failure an empty round proves nothing, because the failed events are still
   * leased.
   */
  private static final Duration RECOVERY_TIME = Outbox.LEASE.multipliedBy(2);

  /**
   * The extra time that {@code close} allows for storing delivery results after the last handler
   * has timed out.
   */
  private static final Duration CLOSE_GRACE_PERIOD = Duration.ofSeconds(10);

  /**
   * How long {@code close} waits for the dispatchers if no handler is running. The wait is short
   * because a dispatcher might be blocked on an unreachable database.
   */
  private static final Duration IDLE_CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /**
   * How long {@code close} waits for interrupted threads to store their results and terminate. The
   * store is closed after this wait.
   */
  private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  private static final int MAX_EVENTS_PER_CALL = 10_000;

  /** The caller's context class loader, used on handler threads. */
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  private final ExecutorService executor = Executors.newCachedThreadPool(RelayThread::new);
  private final CountDownLatch closing = new CountDownLatch(1);
  private final CountDownLatch running = new CountDownLatch(2);
  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.events"));
  private final Delivery delivery;
  private final List<EventDispatcher> dispatchers;

  /** Creates a relay without starting it. */
  OutboxRelay(Outbox outbox, Delivery delivery) {
    this.delivery = delivery;
    int retries = Math.max(1, delivery.threads() / 4);
    dispatchers =
        List.of(
            new EventDispatcher(
                outbox,
                outbox::claimUndelayed,
                outbox.probe()::mayHaveNewEvents,
                delivery.threads() - retries,
                delivery,
                executor),
            new EventDispatcher(
                outbox,
                outbox::claimDelayed,
                outbox.probe()::mayHaveRetries,
                retries,
                delivery,
                executor));
  }

  private final class RelayThread extends Thread {
    RelayThread(Runnable work) {
      super(null, work, "ordering-engine-events", 0, false);
      setDaemon(true);
      setContextClassLoader(loader);
    }

    boolean belongsTo(OutboxRelay relay) {
      return relay == OutboxRelay.this;
    }
  }

  /**
   * Delivers the waiting events, up to about {@link #MAX_EVENTS_PER_CALL}, and returns how many
   * were delivered.
   *
   * @param onFailure receives the failures of single rows, which do not end the delivery
   */
  int deliverOnce(Consumer<Throwable> onFailure) {
    var supervisor = new Supervisor(() -> false, onFailure);
    int sum = 0;
    try {
      do {
        for (EventDispatcher dispatcher : dispatchers) {
          sum +=
              sum < MAX_EVENTS_PER_CALL
                  ? dispatcher.runRound(supervisor)
                  : dispatcher.finish(supervisor);
        }
      } while (dispatchers.stream().anyMatch(EventDispatcher::isBusy));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      executor.shutdownNow();
    }
    return sum;
  }

  /**
   * Starts delivering events in the background until the relay is closed.
   *
   * @param streaks creates the failure counter of each dispatcher
   */
  OutboxRelay start(Supplier<FailureStreak> streaks) {
    for (EventDispatcher dispatcher : dispatchers) {
      FailureStreak failures = streaks.get();
      executor.execute(() -> run(dispatcher, failures));
    }
    return this;
  }

  private void run(EventDispatcher dispatcher, FailureStreak failures) {
    try {
      Duration pause = Duration.ZERO;
      while (closing.getCount() > 0) {
        pause = roundAfter(pause, dispatcher, failures);
      }
      while (dispatcher.isBusy()) {
        dispatcher.finish(Supervisor.NONE);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } catch (Throwable failure) {
      warn(failure);
    } finally {
      running.countDown();
      if (isClosed()) {
        executor.shutdown(); // needed if close() was called from a handler
      }
    }
  }

  /** Returns whether both dispatchers have ended, so that closing the engine need not wait. */
  boolean isClosed() {
    return running.getCount() == 0;
  }

  /** Closes the relay, and waits until the running handlers finish or time out. */
  public void close() {
    close(delivery.timeout().plus(CLOSE_GRACE_PERIOD));
  }

  /**
   * Closes the relay, and waits for running handlers up to the given timeout. Does not wait if
   * called from a handler.
   */
  void close(Duration timeout) {
    closing.countDown();
    if (Thread.currentThread() instanceof RelayThread own && own.belongsTo(this)) {
      return;
    }
    long begin = System.nanoTime();
    boolean interrupted = false;
    boolean keepWaiting = true;
    while (keepWaiting) {
      try {
        boolean isDelivering = dispatchers.stream().anyMatch(EventDispatcher::isDelivering);
        Duration longest = isDelivering ? timeout : IDLE_CLOSE_TIMEOUT;
        keepWaiting =
            !running.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                && System.nanoTime() - begin < longest.toNanos();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    executor.shutdownNow();
    try {
      var unused = executor.awaitTermination(TERMINATION_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits, runs one round, and returns the pause before the next round. Only closing ends the
   * delivery, so this method also catches an {@link OutOfMemoryError}, and an interrupt that a
   * store has left behind.
   */
  private Duration roundAfter(Duration pause, EventDispatcher dispatcher, FailureStreak failures)
      throws InterruptedException {
    try {
      if (!closing.await(pause.toNanos(), TimeUnit.NANOSECONDS)
          && dispatcher.needsRound()
          && dispatcher.runRound(new Supervisor(() -> false, failures::add)) > 0) {
        failures.end();
        return BUSY_PAUSE;
      }
      failures.endAfter(RECOVERY_TIME);
      return IDLE_PAUSE;
    } catch (Throwable failure) {
      if (closing.getCount() > 0) {
        failures.add(failure);
        warn(failure);
      } else if (failure instanceof InterruptedException ended) {
        throw ended;
      }
      return FAILURE_PAUSE;
    }
  }

  private void warn(Throwable failure) {
    logger.warnPerExceptionClass("events could not be delivered and will be retried", failure);
  }
}
