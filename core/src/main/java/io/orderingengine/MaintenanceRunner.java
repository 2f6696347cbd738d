package io.orderingengine;

import static io.orderingengine.MaintenanceTask.BEST_SELLER_COMPACTION;
import static io.orderingengine.MaintenanceTask.EVENTS;
import static io.orderingengine.MaintenanceTask.EXPIRY;
import static io.orderingengine.MaintenanceTask.KEY_PURGE;
import static io.orderingengine.MaintenanceTask.REFUNDS;
import static java.util.Objects.requireNonNull;

import io.orderingengine.check.Require;
import io.orderingengine.event.Delivery;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Maintenance} implementation. In the background, events have a relay and every other
 * task has a {@link TaskLoop}, so a blocked task delays no other. The expiry has a second one,
 * which calls the payment provider. Tasks need no coordination between threads or processes,
 * because their commits are guarded.
 *
 * <p>Thread-safe. The monitor guards the threads, the relay and {@code closed}; it is never held
 * while waiting, because a handler may stop the maintenance.
 */
final class MaintenanceRunner implements Maintenance {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Map<MaintenanceTask, String> ENABLED_BY =
      Map.of(
          REFUNDS, "refundHandler(...)",
          EVENTS, "eventDelivery(...)",
          KEY_PURGE, "forgetKeysAfter(...)",
          BEST_SELLER_COMPACTION, "bestSellers(true)");

  private final MaintenanceWork work;
  private final MaintenanceSettings settings;
  private final RunningMaintenance handle = new RunningMaintenance(this::stop);
  private final Map<MaintenanceTask, TaskLoop> threads = new EnumMap<>(MaintenanceTask.class);
  private @Nullable TaskLoop paymentClosing;
  private @Nullable Runnable closeRelay;
  private boolean closed;

  MaintenanceRunner(MaintenanceWork work, MaintenanceSettings settings) {
    this.work = work;
    this.settings = settings;
  }

  MaintenanceSettings settings() {
    return settings;
  }

  @Override
  public synchronized RunningMaintenance start(MaintenanceTask... only) {
    if (closed) {
      throw new IllegalStateException("the engine is closed");
    }
    Map<MaintenanceTask, TaskRun.Batch> tasks = select(only);
    if (only.length == 0 && work.writesEvents() && !tasks.containsKey(EVENTS)) {
      TaskRun.LOGGER.log(
          Level.INFO,
          "events are on, but this engine has no eventDelivery: they stay in the store until"
              + " another process delivers them");
    }
    if (tasks.remove(EVENTS) != null && closeRelay == null) {
      closeRelay = work.startRelay(requireNonNull(settings.delivery));
    }
    tasks.forEach(this::startThread);
    PaymentCloser closer = settings.paymentCloser;
    if (tasks.containsKey(EXPIRY) && closer != null && paymentClosing == null) {
      paymentClosing = new TaskLoop("open-payments", EXPIRY, closing(closer), pause(EXPIRY));
      paymentClosing.start();
    }
    return handle;
  }

  private void startThread(MaintenanceTask task, TaskRun.Batch batch) {
    if (!threads.containsKey(task)) {
      String name = task.name().toLowerCase(Locale.ROOT).replace('_', '-');
      var thread = new TaskLoop(name, task, batch, pause(task));
      thread.start();
      threads.put(task, thread);
    }
  }

  private static Duration pause(MaintenanceTask task) {
    return task == EXPIRY ? Duration.ofSeconds(10) : Duration.ofMinutes(task == REFUNDS ? 1 : 10);
  }

  @Override
  public MaintenanceReport runOnce(MaintenanceTask... only) {
    Map<MaintenanceTask, TaskRun.Batch> tasks = select(only);
    PaymentCloser closer = settings.paymentCloser;
    if (closer != null) {
      tasks.computeIfPresent(EXPIRY, (task, expiry) -> withClosing(expiry, closer));
    }
    return work.outsideTransaction(() -> run(tasks));
  }

  /** Orders without open payments expire before the provider is called, and the others after. */
  private TaskRun.Batch withClosing(TaskRun.Batch expiry, PaymentCloser closer) {
    return run -> expiry.handle(run) || closing(closer).handle(run);
  }

  /** The grace period ends only after a try, because maintenance itself may have been down. */
  private TaskRun.Batch closing(PaymentCloser closer) {
    return run -> work.closePayments(closer, run) || (!run.isStopped() && work.expireOrders(run));
  }

  private static MaintenanceReport run(Map<MaintenanceTask, TaskRun.Batch> tasks) {
    Map<MaintenanceTask, TaskRun> runs = new EnumMap<>(MaintenanceTask.class);
    boolean hasMore = false;
    for (var task : tasks.entrySet()) {
      var run = new TaskRun(task.getKey(), Thread.currentThread()::isInterrupted);
      runs.put(task.getKey(), run);
      hasMore |= run.execute(task.getValue());
    }
    ToIntFunction<MaintenanceTask> total =
        task -> runs.containsKey(task) ? runs.get(task).total() : 0;
    return new MaintenanceReport(
        total.applyAsInt(EXPIRY),
        total.applyAsInt(REFUNDS),
        total.applyAsInt(EVENTS),
        total.applyAsInt(KEY_PURGE),
        total.applyAsInt(BEST_SELLER_COMPACTION),
        hasMore,
        runs.values().stream().flatMap(run -> run.failures().stream()).toList());
  }

  /** Returns the named tasks, or all enabled tasks if none is named. */
  private Map<MaintenanceTask, TaskRun.Batch> select(MaintenanceTask[] only) {
    Map<MaintenanceTask, TaskRun.Batch> tasks = enabled();
    Set<MaintenanceTask> named = EnumSet.noneOf(MaintenanceTask.class);
    for (MaintenanceTask task : Require.present("only", only)) {
      if (!tasks.containsKey(Require.present("only", task))) {
        throw new IllegalStateException(
            task + " is not enabled: build the engine with " + ENABLED_BY.get(task));
      }
      named.add(task);
    }
    if (!named.isEmpty()) {
      tasks.keySet().retainAll(named);
    }
    return tasks;
  }

  private Map<MaintenanceTask, TaskRun.Batch> enabled() {
    Map<MaintenanceTask, TaskRun.Batch> tasks = new EnumMap<>(MaintenanceTask.class);
    tasks.put(
        EXPIRY,
        settings.paymentCloser == null
            ? work::expireOrders
            : work::expireOrdersWithoutOpenPayments);
    RefundHandler handler = settings.refundHandler;
    if (handler != null) {
      tasks.put(REFUNDS, run -> work.sendRefunds(handler, run));
    }
    Delivery delivery = settings.delivery;
    if (delivery != null) {
      tasks.put(EVENTS, run -> work.deliverEvents(delivery, run));
    }
    Duration age = settings.keyAge;
    if (age != null) {
      tasks.put(KEY_PURGE, run -> work.purgeKeys(age, run));
    }
    if (work.countsSales()) {
      tasks.put(BEST_SELLER_COMPACTION, work::compactSales);
    }
    return tasks;
  }

  /** Runs a task now, if it was started. */
  synchronized void wake(MaintenanceTask task) {
    TaskLoop thread = threads.get(task);
    if (thread != null) {
      thread.wake();
    }
  }

  private void stop() {
    Runnable relay;
    List<TaskLoop> stopped;
    synchronized (this) {
      relay = closeRelay;
      closeRelay = null;
      stopped = stopThreads();
    }
    await(stopped, relay == null ? () -> {} : relay, STOP_TIMEOUT);
  }

  /**
   * Stops all tasks for good.
   *
   * @param closeRelays closes all relays of the engine
   */
  void close(Duration timeout, Runnable closeRelays) {
    List<TaskLoop> stopped;
    synchronized (this) {
      closed = true;
      closeRelay = null;
      stopped = stopThreads();
    }
    await(stopped, closeRelays, timeout.compareTo(STOP_TIMEOUT) < 0 ? timeout : STOP_TIMEOUT);
  }

  private List<TaskLoop> stopThreads() {
    List<TaskLoop> all =
        Stream.concat(threads.values().stream(), Stream.ofNullable(paymentClosing)).toList();
    threads.clear();
    paymentClosing = null;
    all.forEach(TaskLoop::stop);
    return all;
  }

  /** Waits, so that a refund which the provider has just accepted is still recorded. */
  private static void await(List<TaskLoop> stopped, Runnable closeRelay, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    closeRelay.run();
    stopped.forEach(thread -> thread.await(deadline));
  }
}
