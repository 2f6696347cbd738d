package io.orderingengine.simulation;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.simulation.Scheduler.Killed;
import io.orderingengine.simulation.Scheduler.ServerProcess;
import io.orderingengine.simulation.SimulatedStore.Faults;
import io.orderingengine.simulation.SimulatedStore.PlantedBug;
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
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Some engines on one store, each in a process of its own. A call is repeated until one of them
 * answers, and a process that is killed starts again.
 */
final class Servers {
  /** Some orders expire while others are still asked for. */
  static final Duration UNPAID_FOR = Duration.ofSeconds(1);

  static final long LOOK_AGAIN = Duration.ofMillis(1).toNanos();

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  static {
    Logger.getLogger("io.orderingengine").setLevel(Level.OFF); // of handlers that fail on purpose
  }

  /** The timeout, and a slow call that began just before. */
  private static final long LONGEST = TIMEOUT.plusSeconds(20).toNanos();

  final History history = new History();
  final Random random;
  final Clock clock;
  final OrderingStore store = InMemoryStore.create();

  /** What has gone wrong. */
  final StringBuilder wrong = new StringBuilder();

  private final Scheduler scheduler;
  private final PlantedBug bug;
  private final Duration clockSkew;
  private final UnaryOperator<OrderingEngineBuilder> settings;
  private final List<Server> servers = new ArrayList<>();
  private Faults faults = Faults.NONE;

  /** An engine in a process of its own. */
  private record Server(ServerProcess process, OrderingEngine engine) {}

  Servers(long seed, PlantedBug bug) {
    this(seed, bug, Duration.ZERO, engine -> engine.repayments(true));
  }

  /** Creates engines whose clocks are up to {@code clockSkew} apart. */
  Servers(
      long seed,
      PlantedBug bug,
      Duration clockSkew,
      UnaryOperator<OrderingEngineBuilder> settings) {
    this.bug = bug;
    this.clockSkew = clockSkew;
    this.settings = settings;
    scheduler = new Scheduler(seed);
    random = new Random(~seed);
    clock = scheduler.clock(Instant.parse("2026-03-01T10:00:00Z"));
  }

  /** Runs work, and whatever it starts, with one engine that never fails at first. */
  void run(Runnable work) {
    scheduler.run(
        () -> {
          servers.add(server());
          work.run();
        });
  }

  /** Starts a client, which no process takes along when it is killed. */
  void start(Runnable client) {
    scheduler.start(new Thread(client), new ServerProcess());
  }

  /**
   * Replaces all engines by one to three whose calls fail in every way, or in some histories not.
   */
  void beginFaults() {
    int often = random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(100);
    faults = new Faults(often, often, random.nextInt(2) * 20, random.nextInt(2) * 50);
    servers.clear();
    int engines = 1 + random.nextInt(3);
    for (int i = 0; i < engines; i++) {
      servers.add(server());
    }
  }

  /** Replaces all engines by one that never fails. */
  OrderingEngine endFaults() {
    faults = Faults.NONE;
    Server last = server();
    servers.replaceAll(any -> last);
    return last.engine();
  }

  private Server server() {
    var process = new ServerProcess();
    int lanes = random.nextInt(3);
    long ahead = clockSkew.isZero() ? 0 : random.nextLong(clockSkew.toMillis());
    OrderingEngine engine =
        settings
            .apply(OrderingEngine.builder())
            .store(new SimulatedStore(store, process, faults, bug, history))
            .clock(Clock.offset(clock, Duration.ofMillis(ahead)))
            .commandTimeout(TIMEOUT)
            .unpaidOrdersExpireAfter(UNPAID_FOR)
            .events(true)
            .bestSellers(true)
            .grouping(lanes == 0 ? Grouping.none() : Grouping.of(lanes, 1_000))
            .build();
    return new Server(process, engine);
  }

  /** Makes a call on some engine, and again if it fails. */
  void ask(Object call, Consumer<OrderingEngine> made) {
    ask(call, 1, made);
  }

  /** Makes a call that may take as long as this number of commands. */
  void ask(Object call, int commands, Consumer<OrderingEngine> made) {
    boolean[] isDone = {false};
    while (!isDone[0]) {
      int chosen = random.nextInt(servers.size());
      Server server = servers.get(chosen);
      boolean[] hasFailed = {false};
      long begin = Scheduler.nanoTime();
      scheduler.start(
          new Thread(() -> ask(call, server, made, isDone, hasFailed)), server.process());
      while (!isDone[0] && !hasFailed[0] && !server.process().isKilled()) {
        Scheduler.sleep(commands * LOOK_AGAIN);
        if (Scheduler.nanoTime() - begin > commands * LONGEST) {
          wrong.append(call).append(" does not end\n");
          isDone[0] = true;
        }
      }
      if (server.process().isKilled() && servers.get(chosen).process() == server.process()) {
        servers.set(chosen, server());
      }
    }
  }

  private void ask(
      Object call,
      Server server,
      Consumer<OrderingEngine> made,
      boolean[] isDone,
      boolean[] hasFailed) {
    try {
      made.accept(server.engine());
      isDone[0] = true;
    } catch (StoreException | OutcomeUnknownException failure) {
      hasFailed[0] = true;
    } catch (Killed gone) {
      throw gone;
    } catch (RuntimeException | Error unexpected) {
      wrong.append(call).append(": ").append(unexpected).append('\n');
      isDone[0] = true;
    }
  }
}
