package io.orderingengine.simulation;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.SerializabilityChecker;
import io.orderingengine.contract.model.SerializabilityChecker.PlannedCall;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.simulation.SimulatedStore.SeededBug;
import io.orderingengine.spi.EventRow;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Simulates several clients and engines on one store, with a relay that delivers the events. A
 * client retries each call with the same idempotency key, on any engine, until it gets a response.
 */
public final class ConcurrentClientsSimulation
    implements Function<Map<String, String>, List<String>> {
  /**
   * Runs the simulation once.
   *
   * @param settings the "seed"; optionally the number of "clients", the number of "calls" per
   *     client, and a {@link SeededBug} as "bug"
   * @return two strings: the violations (empty if there are none) and the log of the run
   */
  @Override
  public List<String> apply(Map<String, String> settings) {
    var run = new Run(settings);
    return List.of(run.result(), run.servers.history.toString());
  }

  /** The state of one simulation run. */
  private static final class Run {
    final SimulatedCluster servers;
    private final SerializabilityChecker calls;
    private final Set<Long> delivered = new LinkedHashSet<>();
    private final int clients;
    private final int callsPerClient;
    private int activeClients;

    Run(Map<String, String> settings) {
      servers =
          new SimulatedCluster(
              Long.parseLong(settings.get("seed")),
              SeededBug.valueOf(settings.getOrDefault("bug", SeededBug.NONE.name())));
      calls = new SerializabilityChecker(servers.clock, SimulatedCluster.UNPAID_FOR);
      int some = 2 + servers.random.nextInt(4);
      clients = Integer.parseInt(settings.getOrDefault("clients", String.valueOf(some)));
      int few = 1 + servers.random.nextInt(6);
      callsPerClient = Integer.parseInt(settings.getOrDefault("calls", String.valueOf(few)));
    }

    String result() {
      servers.run(this::simulate);
      StringBuilder violations = servers.violations;
      if (violations.isEmpty()) {
        calls
            .difference(servers.history.commits, servers.store.queries())
            .ifPresent(violations::append);
      }
      servers.history.events.stream()
          .map(EventRow::id)
          .filter(event -> !delivered.contains(event))
          .forEach(
              event -> violations.append("event ").append(event).append(" was not delivered\n"));
      return violations.toString();
    }

    private void simulate() {
      calls.setupCalls().forEach(this::make);
      servers.beginFaults();
      activeClients = clients;
      for (int i = 0; i < clients; i++) {
        long client = i;
        servers.start(() -> order(client));
      }
      servers.start(this::relay);
    }

    private void order(long client) {
      List<Long> orders = new ArrayList<>();
      for (int i = 0; i < callsPerClient; i++) {
        long order = make(calls.next(client, orders, servers.random));
        if (order > 0) {
          orders.add(order);
        }
      }
      activeClients--;
    }

    /** Retries a call until an engine responds. Returns the number of the resulting order, or 0. */
    private long make(PlannedCall call) {
      long[] order = {0};
      servers.callWithRetry(
          call,
          engine -> order[0] = calls.execute(call, engine, servers.store, servers.history.commits));
      return order[0];
    }

    /**
     * Delivers events until all clients have finished, and then delivers the remaining events
     * without injected faults.
     */
    private void relay() {
      while (activeClients > 0) {
        deliver();
        DeterministicScheduler.sleep(SimulatedCluster.POLL_INTERVAL);
      }
      OrderingEngine last = servers.endFaults();
      while (last.events().waiting().count() > 0) {
        deliver();
        DeterministicScheduler.sleep(Duration.ofMinutes(1).toNanos());
      }
    }

    private void deliver() {
      servers.callWithRetry(
          "deliver",
          engine ->
              SimulatedCluster.throwEngineFailure(
                  TestMaintenance.tryDeliverEvents(engine, Delivery.to(this::handle)),
                  IOException.class));
    }

    private void handle(OrderingEvent event) throws IOException {
      DeterministicScheduler.letOthersRun();
      if (activeClients > 0 && servers.random.nextInt(20) == 0) {
        throw new IOException("the other system is closed");
      }
      delivered.add(event.id());
    }
  }
}
