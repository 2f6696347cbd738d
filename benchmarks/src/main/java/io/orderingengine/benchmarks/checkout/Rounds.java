package io.orderingengine.benchmarks.checkout;

import io.orderingengine.benchmarks.checkout.Scenario.Contestant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures scenarios of one store in this JVM. Each implementation has its own server. After the
 * warm-up they take turns, so that a machine whose speed drifts affects all alike.
 */
public final class Rounds {
  private static final Duration MAX_WARM_UP = Duration.ofMinutes(3);

  private final Map<ArmKind, Trial> trials = new EnumMap<>(ArmKind.class);
  private final int rounds = Integer.getInteger("rounds", 9);

  private Rounds() {}

  /**
   * Runs in a JVM that {@link Report} starts.
   *
   * @param args the file to which the rates are appended, and the names of the scenarios
   */
  public static void main(String[] args) {
    try {
      var run = new Rounds();
      for (String name : List.of(args).subList(1, args.length)) {
        Files.write(Path.of(args[0]), run.measure(Scenario.named(name)), StandardOpenOption.APPEND);
      }
      System.out.println("checking the stored rows");
      for (Trial trial : run.trials.values()) {
        trial.check();
      }
      System.exit(0);
    } catch (Exception | Error failure) {
      failure.printStackTrace(System.err);
      System.exit(1); // also stops the servers
    }
  }

  private List<String> measure(Scenario scenario) throws Exception {
    Map<Contestant, List<Turn>> turns = new LinkedHashMap<>();
    for (Contestant contestant : scenario.contestants()) {
      warmUp(scenario, contestant);
      turns.put(contestant, new ArrayList<>());
    }
    List<Contestant> order = new ArrayList<>(scenario.contestants());
    for (int round = 1; round <= rounds; round++) {
      System.out.printf("%s: round %s of %s", scenario.name(), round, rounds);
      for (Contestant contestant : order) {
        Turn turn = turn(scenario, contestant);
        Objects.requireNonNull(turns.get(contestant)).add(turn);
        System.out.printf(
            ", %s %,.0f/s (%.0f + %.0f us)",
            contestant.label(), turn.rate(), turn.ownMicros(), turn.databaseMicros());
      }
      System.out.println();
      Collections.reverse(order);
    }
    List<String> lines = new ArrayList<>();
    turns.forEach(
        (contestant, all) ->
            all.forEach(turn -> lines.add(Comparison.line(scenario, contestant, turn))));
    return lines;
  }

  private void warmUp(Scenario scenario, Contestant contestant) throws Exception {
    if (!trials.containsKey(contestant.arm())) {
      Settings settings = Settings.read();
      trials.put(
          contestant.arm(),
          new Trial(
              scenario.store(), contestant.arm(), InitialRows.of(settings.oldOrders()), settings));
    }
    System.out.printf("%s: warming up %s:", scenario.name(), contestant.label());
    List<Turn> turns = new ArrayList<>();
    long start = System.nanoTime();
    while (!Turn.isStable(turns)) {
      if (System.nanoTime() - start > MAX_WARM_UP.toNanos()) {
        throw new IllegalStateException(
            "the rate has not stabilised in "
                + MAX_WARM_UP.toSeconds()
                + " s: run on an idle machine");
      }
      turns.add(turn(scenario, contestant));
      System.out.printf(" %,.0f", turns.get(turns.size() - 1).rate());
    }
    System.out.println();
  }

  /** Turns in memory are shorter, because the heap keeps every order. */
  private Turn turn(Scenario scenario, Contestant contestant) throws Exception {
    Duration time = Duration.ofMillis(scenario.store() == StoreKind.MEMORY ? 750 : 1_500);
    Trial trial = Objects.requireNonNull(trials.get(contestant.arm()));
    trial.prepare(contestant.path(), scenario.workload(), time);
    return Turn.run(trial, scenario.callers(), time);
  }
}
