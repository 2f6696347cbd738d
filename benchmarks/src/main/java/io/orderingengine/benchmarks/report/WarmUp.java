package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.checkout.BenchmarkOperation;
import io.orderingengine.benchmarks.checkout.IterationProfiler;
import io.orderingengine.benchmarks.shop.Implementation;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.RunnerException;

/** Runs the implementations in turn until the JIT compiler has optimized a scenario's code. */
final class WarmUp {
  /** The limit for the {@code quick} scenarios, which must end within 3 minutes. */
  static final int QUICK_ROUNDS = 20;

  private static final int MAX_ROUNDS = 90;

  /**
   * The JIT compiler optimizes a method only after several thousand calls, so a low rate can look
   * stable too early.
   */
  private static final int MIN_CALLS = 8_000;

  /**
   * How often the real scenario runs while the compiler is busy, so that its branches are compiled
   * too.
   */
  private static final int REAL_TURN_INTERVAL = 5;

  private static final double MAX_RISE = 1.05;
  private static final double MAX_COMPILING = 0.15;

  private final JmhTurns turns;
  private final Map<CodePath, List<Turn>> history = new HashMap<>();

  /** Code that was compiled for one scenario stays compiled for the next. */
  private record CodePath(Implementation implementation, BenchmarkOperation operation) {}

  /**
   * The result of a warm-up turn.
   *
   * @param compiling the JIT compilation time, as a fraction of the turn
   */
  record Turn(double calls, double rate, double compiling) {}

  WarmUp(JmhTurns turns) {
    this.turns = turns;
  }

  /** Warms up, and returns the implementations that were not yet stable at the limit. */
  List<Implementation> run(BenchmarkScenario scenario) throws RunnerException {
    int limit = scenario.setup().hasBaselines() ? MAX_ROUNDS : QUICK_ROUNDS;
    Map<Implementation, List<Turn>> realTurns = new EnumMap<>(Implementation.class);
    List<Implementation> cold = new ArrayList<>(scenario.setup().implementations());
    for (int round = 1; round <= limit && !cold.isEmpty(); round++) {
      for (Implementation implementation : List.copyOf(cold)) {
        List<Turn> all =
            history.computeIfAbsent(
                new CodePath(implementation, scenario.work().operation), key -> new ArrayList<>());
        List<Turn> real = realTurns.computeIfAbsent(implementation, key -> new ArrayList<>());
        boolean isReal = round % REAL_TURN_INTERVAL == 0 || isCompiled(all);
        Turn turn = turn(isReal ? scenario : scenario.forWarmUp(), implementation);
        all.add(turn);
        if (isReal) {
          real.add(turn);
          if (isStable(all, real)) {
            cold.remove(implementation);
          }
        }
      }
    }
    return cold;
  }

  private Turn turn(BenchmarkScenario scenario, Implementation implementation)
      throws RunnerException {
    var compiler = ManagementFactory.getCompilationMXBean();
    long before = compiler.getTotalCompilationTime();
    var profiled = turns.run(scenario, implementation, Mode.Throughput).getSecondaryResults();
    double rate = Objects.requireNonNull(profiled.get(IterationProfiler.TOTAL_RATE)).getScore();
    double millis = JmhTurns.turnTime(scenario).toMillis();
    var turn =
        new Turn(rate * millis / 1e3, rate, (compiler.getTotalCompilationTime() - before) / millis);
    System.out.println("Warm-up of " + implementation + ": " + turn);
    return turn;
  }

  private static boolean isCompiled(List<Turn> turns) {
    int n = turns.size();
    return n >= 4
        && turns.stream().mapToDouble(Turn::calls).sum() >= MIN_CALLS
        && turns.get(n - 1).compiling + turns.get(n - 2).compiling < 2 * MAX_COMPILING;
  }

  /**
   * Returns whether the JIT compiler is mostly idle, and the scenario's rate has stopped rising.
   *
   * @param all all turns that ran the scenario's code
   * @param real the turns of the scenario itself, because other turns have different rates
   */
  static boolean isStable(List<Turn> all, List<Turn> real) {
    int n = real.size();
    return isCompiled(all)
        && n >= 4
        && real.get(n - 1).rate + real.get(n - 2).rate
            <= MAX_RISE * (real.get(n - 3).rate + real.get(n - 4).rate);
  }
}
