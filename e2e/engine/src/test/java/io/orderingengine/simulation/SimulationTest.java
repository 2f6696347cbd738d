package io.orderingengine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.simulation.SimulatedCardProvider.Kind;
import io.orderingengine.simulation.SimulatedStore.SeededBug;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs deterministic simulations of several engines, clients and event relays on one store, with
 * random faults. {@code -Dsimulation.seeds=N} sets the number of seeds, and {@code
 * -Dsimulation.from=N} sets the first seed. {@code -Dsimulation.seed=N} runs a single seed and
 * prints its log.
 */
@Tag("everything")
class SimulationTest {
  private static final int SEEDS = 200;
  private static final int REFUND_SEEDS = 100;
  private static final int UNPAID_SEEDS = 25;
  private static final Logger ENGINE = Logger.getLogger("io.orderingengine");

  /** The simulated handlers fail on purpose. */
  @BeforeAll
  static void hideWarnings() {
    ENGINE.setLevel(Level.OFF);
  }

  @AfterAll
  static void showWarnings() {
    ENGINE.setLevel(null);
  }

  private static final long MAX_CLIENTS = 5;
  private static final long MAX_CALLS = 6;

  private final Function<Map<String, String>, List<String>> simulation =
      simulated(ConcurrentClientsSimulation.class);

  @SuppressWarnings("unchecked") // the class is reloaded by another class loader
  static <T> T simulated(Class<? extends T> simulation) {
    try {
      return (T)
          new SimulationClassLoader(SimulationTest.class.getClassLoader())
              .loadClass(simulation.getName())
              .getConstructor()
              .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private String violations(Map<String, String> settings) {
    return simulation.apply(settings).get(0);
  }

  @Test
  void engineMatchesModelUnderRandomFaults() {
    if (System.getProperty("simulation.seed") != null) {
      Map<String, String> settings = new HashMap<>();
      for (String name : List.of("seed", "clients", "calls")) {
        Optional.ofNullable(System.getProperty("simulation." + name))
            .ifPresent(value -> settings.put(name, value));
      }
      List<String> run = simulation.apply(settings);
      System.out.println(run.get(1));
      assertThat(run.get(0)).isEmpty();
      return;
    }
    long from = Long.getLong("simulation.from", 1);
    LongStream.range(from, from + Long.getLong("simulation.seeds", SEEDS))
        .parallel()
        .filter(seed -> !violations(Map.of("seed", "" + seed)).isEmpty())
        .findAny()
        .ifPresent(this::fail);
  }

  /**
   * Fails the test. The message gives the smallest numbers of calls and clients that reproduce the
   * violation.
   */
  private void fail(long seed) {
    for (long calls = 1; calls <= MAX_CALLS; calls++) {
      for (long clients = 1; clients <= MAX_CLIENTS; clients++) {
        Map<String, String> fewer =
            Map.of("seed", "" + seed, "clients", "" + clients, "calls", "" + calls);
        if (!violations(fewer).isEmpty()) {
          fail(fewer, " -Dsimulation.clients=" + clients + " -Dsimulation.calls=" + calls);
        }
      }
    }
    fail(Map.of("seed", "" + seed), "");
  }

  private void fail(Map<String, String> settings, String options) {
    throw new AssertionError(
        "%s%nTo run it again: mvn -pl e2e/engine -am test -Dtest=SimulationTest -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seed=%s%s"
            .formatted(violations(settings), settings.get("seed"), options));
  }

  private final Function<Map<String, String>, List<String>> refunds =
      simulated(RefundSimulation.class);

  /**
   * Half of the seeds use a provider that forgets idempotency keys. The other half use a provider
   * that cannot list payment events. Prints the log if only one seed is run.
   */
  @Test
  void everyRefundIsSentOnce() {
    long from = Long.getLong("repayments.from", 1);
    long seeds = Long.getLong("repayments.seeds", REFUND_SEEDS);
    LongStream.range(from, from + seeds)
        .parallel()
        .forEach(
            seed -> {
              Kind provider = seed % 2 == 0 ? Kind.FORGETS_KEYS : Kind.CANNOT_LIST;
              List<String> run =
                  refunds.apply(Map.of("seed", "" + seed, "provider", provider.name()));
              if (seeds == 1) {
                System.out.println(run.get(1));
              }
              assertThat(run.get(0))
                  .as("-Drepayments.from=%d -Drepayments.seeds=1", seed)
                  .isEmpty();
            });
  }

  @Tag("everything")
  @ParameterizedTest
  @CsvSource({
    "FORGETS_KEYS, mistake, HIDES_LISTING, sent too much",
    "FORGETS_KEYS, mistake, LISTS_NOTHING, sent too much",
    "CANNOT_LIST, mistake, SENDS_NEW_KEYS, sent too much",
    "CANNOT_LIST, mistake, RETRIES_WITHOUT_LOOKING, sent too much",
    "CANNOT_LIST, mistake, IGNORES_FAILED_REFUNDS, forgotten",
    "CANNOT_LIST, bug, WRITES_REFUNDS_LATER, forgotten"
  })
  void seededRefundBugIsDetected(Kind provider, String setting, String value, String violation) {
    assertThat(
            LongStream.rangeClosed(1, 200)
                .mapToObj(
                    seed -> Map.of("seed", "" + seed, "provider", provider.name(), setting, value))
                .anyMatch(settings -> refunds.apply(settings).get(0).contains(violation)))
        .as("a history reports '%s'", violation)
        .isTrue();
  }

  private final Function<Map<String, String>, List<String>> unpaid =
      simulated(UnpaidOrdersSimulation.class);

  /** Prints the log if only one seed is run. */
  @Test
  void noPaidOrderExpiresAndNoCouponIsUsedTwice() {
    long from = Long.getLong("unpaid.from", 1);
    long seeds = Long.getLong("unpaid.seeds", UNPAID_SEEDS);
    LongStream.range(from, from + seeds)
        .parallel()
        .forEach(
            seed -> {
              List<String> run = unpaid.apply(Map.of("seed", "" + seed));
              if (seeds == 1) {
                System.out.println(run.get(1));
              }
              assertThat(run.get(0)).as("-Dunpaid.from=%d -Dunpaid.seeds=1", seed).isEmpty();
            });
  }

  @Tag("everything")
  @ParameterizedTest
  @CsvSource({"UNGUARDED_COUPONS, a coupon is", "HIDES_OPEN_PAYMENTS, 'paid, but expired'"})
  void seededCouponOrExpiryBugIsDetected(SeededBug bug, String violation) {
    assertThat(
            LongStream.rangeClosed(1, 200)
                .mapToObj(seed -> Map.of("seed", "" + seed, "bug", bug.name()))
                .anyMatch(settings -> unpaid.apply(settings).get(0).contains(violation)))
        .as("a history reports '%s'", violation)
        .isTrue();
  }

  @Test
  void slowCommitDoesNotDelayLaterCheckouts() {
    Supplier<Duration> slowCommit = simulated(SlowCommitScenario.class);
    assertThat(slowCommit.get()).isBetween(Duration.ofNanos(1), Duration.ofMillis(500));
  }

  @Test
  void commandsDoNotHangIfThreadsCannotStart() {
    Supplier<List<String>> noThreads = simulated(ThreadExhaustionScenario.class);
    assertThat(noThreads.get())
        .containsExactly("StoreUnavailableException", "StoreUnavailableException");
  }

  @Test
  void sameSeedProducesSameRun() {
    for (long seed = 1; seed <= 20; seed++) {
      List<String> first = simulation.apply(Map.of("seed", "" + seed));
      assertThat(simulation.apply(Map.of("seed", "" + seed))).isEqualTo(first);
      assertThat(first.get(1)).contains("commit");
    }
  }

  @Tag("everything")
  @ParameterizedTest
  @CsvSource({
    "LOSES_COMMITS, only the store has",
    "FORGETS_KEYS, a key was used twice",
    "IGNORES_GUARDS, only the store has"
  })
  void seededStoreBugIsDetected(SeededBug bug, String violation) {
    assertThat(
            LongStream.rangeClosed(1, 50)
                .mapToObj(seed -> violations(Map.of("seed", "" + seed, "bug", bug.name()))))
        .anyMatch(found -> found.startsWith(violation));
  }
}
