package io.orderingengine.simulation;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.simulation.DeterministicScheduler.ProcessKilledError;
import io.orderingengine.simulation.DeterministicScheduler.ServerProcess;
import io.orderingengine.simulation.SimulatedStore.FaultRates;
import io.orderingengine.simulation.SimulatedStore.SeededBug;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Several engines that share one store, each in its own simulated process. A call is retried until
 * an engine responds, and a killed process is restarted.
 */
final class SimulatedCluster {
  /**
   * The payment deadline, which is so short that some orders expire while clients are still active.
   */
  static final Duration UNPAID_FOR = Duration.ofSeconds(1);

  static final long POLL_INTERVAL = Duration.ofMillis(1).toNanos();

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The maximum duration of a command. This is the command timeout plus extra time, because a slow
   * store call may start just before the timeout.
   */
  private static final long MAX_COMMAND_NANOS = TIMEOUT.plusSeconds(20).toNanos();

  final SimulationLog history = new SimulationLog();
  final Random random;
  final Clock clock;
  final OrderingStore store = InMemoryStore.create();

  /** The violations found so far, one per line. */
  final StringBuilder violations = new StringBuilder();

  private final DeterministicScheduler scheduler;
  private final SeededBug bug;
  private final Duration clockSkew;
  private final UnaryOperator<OrderingEngineBuilder> settings;
  private final List<Server> servers = new ArrayList<>();
  private FaultRates faults = FaultRates.NONE;

  /** An engine and its simulated process. */
  private record Server(ServerProcess process, OrderingEngine engine) {}

  SimulatedCluster(long seed, SeededBug bug) {
    this(seed, bug, Duration.ZERO, UnaryOperator.identity());
  }

  /** Creates engines whose clocks are up to {@code clockSkew} apart. */
  SimulatedCluster(
      long seed, SeededBug bug, Duration clockSkew, UnaryOperator<OrderingEngineBuilder> settings) {
    this.bug = bug;
    this.clockSkew = clockSkew;
    this.settings = settings;
    scheduler = new DeterministicScheduler(seed);
    random = new Random(~seed);
    clock = scheduler.clock(Instant.parse("2026-03-01T10:00:00Z"));
  }

  /**
   * Starts one fault-free engine, and then runs {@code work} on the deterministic scheduler,
   * together with all threads that {@code work} starts.
   */
  void run(Runnable work) {
    scheduler.run(
        () -> {
          servers.add(server());
          work.run();
        });
  }

  /**
   * Starts a client thread in a separate simulated process, so that the client survives server
   * crashes.
   */
  void start(Runnable client) {
    scheduler.start(new Thread(client), new ServerProcess());
  }

  /**
   * Replaces all engines with one to three new engines whose stores inject faults at random rates.
   * In some runs, the rates are zero.
   */
  void beginFaults() {
    int failureRate = random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(100);
    faults =
        new FaultRates(failureRate, failureRate, random.nextInt(2) * 20, random.nextInt(2) * 50);
    servers.clear();
    int engines = 1 + random.nextInt(3);
    for (int i = 0; i < engines; i++) {
      servers.add(server());
    }
  }

  /** Replaces all engines with one fault-free engine, and returns that engine. */
  OrderingEngine endFaults() {
    faults = FaultRates.NONE;
    Server last = server();
    servers.replaceAll(any -> last);
    return last.engine();
  }

  private Server server() {
    var process = new ServerProcess();
    int commitThreads = random.nextInt(3);
    long ahead = clockSkew.isZero() ? 0 : random.nextLong(clockSkew.toMillis());
    OrderingEngine engine =
        settings
            .apply(OrderingEngine.builder().manualMaintenance())
            .store(new SimulatedStore(store, process, faults, bug, history))
            .clock(Clock.offset(clock, Duration.ofMillis(ahead)))
            .commandTimeout(TIMEOUT)
            .unpaidOrdersExpireAfter(UNPAID_FOR)
            .events(true)
            .bestSellers(true)
            .grouping(commitThreads == 0 ? Grouping.none() : Grouping.of(commitThreads, 1_000))
            .build();
    return new Server(process, engine);
  }

  /** Makes a call on a random engine, and retries until the call succeeds. */
  void callWithRetry(Object call, Consumer<OrderingEngine> action) {
    callWithRetry(call, 1, action);
  }

  /**
   * Makes a call on a random engine, and retries until the call succeeds.
   *
   * @param commands the number of commands that the call runs. The call's time limit is multiplied
   *     by this number
   */
  void callWithRetry(Object call, int commands, Consumer<OrderingEngine> action) {
    boolean[] isDone = {false};
    while (!isDone[0]) {
      int chosen = random.nextInt(servers.size());
      Server server = servers.get(chosen);
      boolean[] hasFailed = {false};
      long begin = DeterministicScheduler.nanoTime();
      scheduler.start(
          new Thread(() -> attempt(call, server, action, isDone, hasFailed)), server.process());
      while (!isDone[0] && !hasFailed[0] && !server.process().isKilled()) {
        DeterministicScheduler.sleep(commands * POLL_INTERVAL);
        if (DeterministicScheduler.nanoTime() - begin > commands * MAX_COMMAND_NANOS) {
          violations.append(call).append(" does not end\n");
          isDone[0] = true;
        }
      }
      if (server.process().isKilled() && servers.get(chosen).process() == server.process()) {
        servers.set(chosen, server());
      }
    }
  }

  /** Throws the first failure of a run that the application's handler has not caused. */
  static void throwEngineFailure(MaintenanceReport report, Class<? extends Exception> ofHandler) {
    for (MaintenanceReport.Failure failure : report.failures()) {
      Throwable cause = failure.cause();
      if (cause instanceof Error error) {
        throw error;
      } else if (!ofHandler.isInstance(cause)) {
        throw cause instanceof RuntimeException unchecked
            ? unchecked
            : new IllegalStateException(cause);
      }
    }
  }

  private void attempt(
      Object call,
      Server server,
      Consumer<OrderingEngine> action,
      boolean[] isDone,
      boolean[] hasFailed) {
    try {
      action.accept(server.engine());
      isDone[0] = true;
    } catch (StoreException | OutcomeUnknownException failure) {
      hasFailed[0] = true;
    } catch (ProcessKilledError killed) {
      throw killed;
    } catch (RuntimeException | Error unexpected) {
      violations.append(call).append(": ").append(unexpected).append('\n');
      isDone[0] = true;
    }
  }
}
