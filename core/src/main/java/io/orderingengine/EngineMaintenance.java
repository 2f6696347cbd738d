package io.orderingengine;

import static io.orderingengine.MaintenanceTask.BEST_SELLER_COMPACTION;
import static io.orderingengine.MaintenanceTask.EVENTS;
import static io.orderingengine.MaintenanceTask.EXPIRY;
import static io.orderingengine.MaintenanceTask.KEY_PURGE;
import static io.orderingengine.MaintenanceTask.REFUNDS;
import static java.util.Objects.requireNonNull;

import io.orderingengine.MaintenanceReport.Failure;
import io.orderingengine.event.Delivery;
import io.orderingengine.internal.engine.execution.ShopFeature;
import io.orderingengine.internal.isolation.Watchdog;
import io.orderingengine.internal.isolation.Watchdogs;
import io.orderingengine.internal.maintenance.MaintenanceRunner;
import io.orderingengine.internal.maintenance.MaintenanceWork;
import io.orderingengine.internal.maintenance.PeriodicTask;
import io.orderingengine.internal.maintenance.TaskFailures;
import io.orderingengine.internal.maintenance.TaskOwner;
import io.orderingengine.internal.maintenance.TaskRun;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.support.ConfiguredHandlers;
import io.orderingengine.support.FailureStreak;
import io.orderingengine.support.HeapData;
import io.orderingengine.support.Require;
import io.orderingengine.support.StoreStatus;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Maintenance} implementation. Selects the tasks that the settings enable, and either
 * runs them once or passes them to a {@link MaintenanceRunner}. This class is in the root package
 * because it uses package-private members of the public maintenance types. Thread-safe.
 */
final class EngineMaintenance implements Maintenance, ConfiguredHandlers, StoreStatus {
  private static final Map<MaintenanceTask, String> ENABLED_BY =
      Map.of(
          REFUNDS, "refundHandler(...)",
          EVENTS, "eventDelivery(...)",
          KEY_PURGE, "forgetKeysAfter(...)");

  /** Fewer failed runs are normal, for example during a failover. */
  private static final int MIN_FAILED_RUNS = 3;

  private static final String STARTER = "maintenance";
  private static final String CLOSER = "open-payments";
  private static final String EVENT_SWITCH = "event-switch";

  private final OrderingStore store;
  private final MaintenanceWork work;
  private final MaintenanceSettings settings;
  private final MaintenanceSettings fromBuilder;
  private final MaintenanceRunner runner = new MaintenanceRunner();
  private final TaskOwner<EngineMaintenance> owner = new TaskOwner<>(this, runner);
  private final AutomaticStart automatic;
  private final RunningMaintenance handle = new RunningMaintenance(this::stop);
  private final Map<MaintenanceTask, TaskFailures> failuresByTask = new ConcurrentHashMap<>();
  private final AtomicBoolean hasNotedMissingDelivery = new AtomicBoolean();

  EngineMaintenance(MaintenanceWork work, MaintenanceSettings settings, OrderingStore store) {
    automatic = new AutomaticStart(store);
    this.store = store;
    this.work = work;
    this.settings = settings;
    fromBuilder = settings.copy();
  }

  MaintenanceSettings settings() {
    return settings;
  }

  @Override
  public <T> @Nullable T fromBuilder(Class<T> type) {
    return fromBuilder.get(type);
  }

  @Override
  public <T> @Nullable T current(Class<T> type) {
    return settings.get(type);
  }

  @Override
  public void fallBackTo(Object refundHandler) {
    settings.fallbackRefundHandler = (RefundHandler) refundHandler;
  }

  /** Starts a thread that starts each task once it is enabled and {@link AutomaticStart} agrees. */
  void startAutomatically() {
    if (!settings.hasHandler() && store.queries() instanceof HeapData data) {
      data.retain(this);
      owner.setWeak(true);
    }
    Duration interval = AutomaticStart.INTERVAL;
    TaskRun.Batch batch = owner.batch((self, run) -> self.startDueTasks());
    runner.start(
        List.of(new PeriodicTask("START", STARTER, interval, interval, batch, new TaskFailures())),
        null);
  }

  private boolean startDueTasks() {
    if (automatic.isStoreWritable()) {
      Set<MaintenanceTask> tasks = enabled().keySet();
      noteMissingDelivery(tasks);
      tasks.removeIf(automatic::isPostponed);
      runner.ifRunning(STARTER, () -> startLoops(tasks));
    }
    return false;
  }

  @Override
  public void cancelAutomaticStart() {
    runner.cancel(STARTER);
  }

  @Override
  public boolean isInMemory() {
    return store.isInMemory();
  }

  @Override
  public boolean failsToJoin() {
    return store.mustJoin() && store.joined() == null;
  }

  @Override
  public void switchEventsOff() {
    work.switchOff(ShopFeature.EVENTS);
  }

  @Override
  public void switchBestSellersOff() {
    work.switchOff(ShopFeature.BEST_SELLERS);
  }

  @Override
  public RunningMaintenance start(MaintenanceTask... only) {
    runner.requireOpen();
    Set<MaintenanceTask> tasks = select(only).keySet();
    if (only.length == 0) {
      noteMissingDelivery(tasks);
    }
    startLoops(tasks);
    return handle;
  }

  private void noteMissingDelivery(Set<MaintenanceTask> enabled) {
    if (work.writesEvents()
        && !enabled.contains(EVENTS)
        && !hasNotedMissingDelivery.getAndSet(true)) {
      TaskRun.LOGGER.log(
          Level.INFO,
          "events are on, but this engine has no eventDelivery: they stay in the store until"
              + " another process delivers them. If none does, call maintenance().switchEventsOff()");
    }
  }

  private void startLoops(Set<MaintenanceTask> tasks) {
    if (settings.hasHandler()) {
      owner.setWeak(false); // a handler's effects outlive the store
    }
    runner.start(periodic(tasks), tasks.contains(EVENTS) ? this::startRelay : null);
  }

  private Runnable startRelay() {
    return work.startRelay(
        requireNonNull(settings.delivery),
        event -> requireNonNull(settings.delivery).handler().handle(event),
        failuresOf(EVENTS)::addLoop);
  }

  private void stop() {
    failuresByTask.values().forEach(TaskFailures::removeLoops);
    runner.stop();
  }

  private TaskFailures failuresOf(MaintenanceTask task) {
    return failuresByTask.computeIfAbsent(task, none -> new TaskFailures());
  }

  @Override
  public List<FailingTask> failingTasks() {
    return Stream.of(MaintenanceTask.values())
        .flatMap(
            task ->
                hanging(task)
                    .or(() -> longestStreak(task).filter(it -> it.failedRuns() >= MIN_FAILED_RUNS))
                    .stream())
        .toList();
  }

  /** Counts a call that has outlasted its lease as a failed run. */
  private Optional<FailingTask> hanging(MaintenanceTask task) {
    Watchdogs all = work.watchdogs();
    Watchdog watchdog =
        Map.of(EXPIRY, all.closer(), REFUNDS, all.refunds(), EVENTS, all.events()).get(task);
    List<Throwable> calls = watchdog == null ? List.of() : watchdog.check();
    int runs = longestStreak(task).map(FailingTask::failedRuns).orElse(1);
    return calls.stream().findFirst().map(call -> new FailingTask(task, runs, call));
  }

  private Optional<FailingTask> longestStreak(MaintenanceTask task) {
    return failuresOf(task).current().stream()
        .flatMap(streak -> streak.map((runs, last) -> new FailingTask(task, runs, last)).stream())
        .max(Comparator.comparingInt(FailingTask::failedRuns));
  }

  /**
   * Returns the loops of the tasks, whose batches use the settings of their time. If a payment
   * closer is set, order expiry gets an additional loop that closes open payments at the provider.
   * A relay delivers the events, so their loop only checks that they are on.
   */
  private List<PeriodicTask> periodic(Set<MaintenanceTask> tasks) {
    List<PeriodicTask> loops = new ArrayList<>();
    for (MaintenanceTask task : tasks) {
      loops.add(
          task == EVENTS
              ? loop(task, EVENT_SWITCH, (self, run) -> self.work.requireEvents())
              : loop(task, threadName(task), (self, run) -> self.batch(task).handle(run)));
    }
    if (settings.paymentCloser != null
        && (tasks.contains(EXPIRY) || runner.isRunning(threadName(EXPIRY)))) {
      loops.add(loop(EXPIRY, CLOSER, EngineMaintenance::closePayments));
    }
    return loops;
  }

  private PeriodicTask loop(
      MaintenanceTask task, String threadName, BiPredicate<EngineMaintenance, TaskRun> batch) {
    return new PeriodicTask(
        task.name(),
        threadName,
        Duration.ZERO,
        interval(task),
        owner.batch(batch),
        failuresOf(task));
  }

  private TaskRun.Batch batch(MaintenanceTask task) {
    return task == EXPIRY
        ? run -> work.expireOrders(runner.isRunning(CLOSER), run)
        : requireNonNull(enabled().get(task));
  }

  private boolean closePayments(TaskRun run) {
    return closing(requireNonNull(settings.paymentCloser)).handle(run);
  }

  private static String threadName(MaintenanceTask task) {
    return task.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Duration interval(MaintenanceTask task) {
    return task == EXPIRY
        ? Duration.ofSeconds(10)
        : Duration.ofMinutes(task == REFUNDS || task == EVENTS ? 1 : 10);
  }

  @Override
  public MaintenanceReport runOnce(MaintenanceTask... only) {
    Map<MaintenanceTask, TaskRun.Batch> tasks = select(only);
    PaymentCloser closer = settings.paymentCloser;
    if (closer != null) {
      tasks.computeIfPresent(EXPIRY, (task, expiry) -> withClosing(expiry, closer));
    }
    automatic.postpone(tasks.keySet());
    return work.outsideTransaction(() -> run(tasks));
  }

  /**
   * Returns a batch that first expires the orders without open payments, and then closes open
   * payments at the provider.
   */
  private TaskRun.Batch withClosing(TaskRun.Batch expiry, PaymentCloser closer) {
    return run -> expiry.handle(run) || closing(closer).handle(run);
  }

  /** Returns a batch that closes open payments and then expires orders. */
  private TaskRun.Batch closing(PaymentCloser closer) {
    return run ->
        work.closePayments(closer, run) || (!run.isStopped() && work.expireOrders(true, run));
  }

  private MaintenanceReport run(Map<MaintenanceTask, TaskRun.Batch> tasks) {
    Map<MaintenanceTask, TaskRun> runs = new EnumMap<>(MaintenanceTask.class);
    boolean hasMore = false;
    for (var task : tasks.entrySet()) {
      FailureStreak streak = failuresOf(task.getKey()).ofSingleRuns();
      var run = new TaskRun(task.getKey().name(), streak, Thread.currentThread()::isInterrupted);
      runs.put(task.getKey(), run);
      hasMore |= run.execute(task.getValue());
    }
    List<Failure> failures = new ArrayList<>();
    runs.forEach(
        (task, run) -> run.failures().forEach(cause -> failures.add(new Failure(task, cause))));
    ToIntFunction<MaintenanceTask> total =
        task -> runs.containsKey(task) ? runs.get(task).total() : 0;
    return new MaintenanceReport(
        total.applyAsInt(EXPIRY),
        total.applyAsInt(REFUNDS),
        total.applyAsInt(EVENTS),
        total.applyAsInt(KEY_PURGE),
        total.applyAsInt(BEST_SELLER_COMPACTION),
        hasMore,
        failures);
  }

  /** Returns the tasks listed in {@code only}, or all enabled tasks if {@code only} is empty. */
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
    boolean hasCloser = settings.paymentCloser != null;
    tasks.put(EXPIRY, run -> work.expireOrders(hasCloser, run));
    RefundHandler handler = settings.effectiveRefundHandler();
    if (handler != null) {
      tasks.put(REFUNDS, run -> work.sendRefunds(handler, run));
    }
    Delivery delivery = settings.delivery;
    if (delivery != null) {
      tasks.put(EVENTS, run -> work.deliverEvents(delivery, run) || work.requireEvents());
    }
    Duration age = settings.keyAge;
    if (age != null) {
      tasks.put(KEY_PURGE, run -> work.purgeKeys(age, run));
    }
    tasks.put(BEST_SELLER_COMPACTION, work::compactSales);
    return tasks;
  }

  /** Runs a task without waiting for its interval. Does nothing if the task was not started. */
  void wake(MaintenanceTask task) {
    runner.wake(threadName(task));
  }

  /** Stops all tasks permanently, and closes the engine's event relays with {@code closeRelays}. */
  void close(Duration timeout, Runnable closeRelays) {
    runner.close(timeout, closeRelays);
    work.watchdogs().closer().interruptAll();
  }
}
