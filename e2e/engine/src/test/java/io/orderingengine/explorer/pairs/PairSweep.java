package io.orderingengine.explorer.pairs;

import io.orderingengine.explorer.pairs.PairStart.Pair;
import io.orderingengine.explorer.pairs.Race.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Stops the first call of a pair before each of its statements, runs the second call, and
 * continues. No call may throw, and the answers and the rows must equal those of a sequential run.
 *
 * <p>Maintenance is a series of commands, and another call may take effect between any two of them.
 * If such a run equals neither sequential run, the audit must be clean instead.
 */
final class PairSweep {
  private static final long SEED = Long.getLong("pairs.seed", 1);
  private static final Pattern ONLY = Pattern.compile(System.getProperty("pairs.only", ""));
  private static final Map<Record, PairStart> STARTS = new ConcurrentHashMap<>();

  private final Stage stage;
  private final Random random;
  private final List<String> findings = new ArrayList<>();
  private int points;
  private int audited;

  private record Case(PairStart start, Pair pair) {
    @Override
    public String toString() {
      return start.name + ": " + pair;
    }
  }

  PairSweep(Stage stage) {
    this.stage = stage;
    random = new Random(SEED + stage.toString().hashCode());
  }

  /** Runs a sample of the pairs of some starting states, and returns the pairs that went wrong. */
  List<String> run(int maxStarts, int maxPairs) {
    List<Case> all = new ArrayList<>();
    for (Record path : sample(PairStart.PATHS, maxStarts)) {
      PairStart start = STARTS.computeIfAbsent(path, PairStart::of);
      start.pairs().forEach(pair -> all.add(new Case(start, pair)));
    }
    all.removeIf(each -> !ONLY.matcher(each.toString()).find());
    List<Case> cases = sample(all, maxPairs);
    long began = System.nanoTime();
    cases.forEach(this::sweep);
    System.out.printf(
        "%s, seed %s: %s of %s pairs, %s points (%s judged by the audit), %s pairs went wrong, %s s%n",
        stage,
        SEED,
        cases.size(),
        all.size(),
        points,
        audited,
        findings.size(),
        (System.nanoTime() - began) / 1_000_000_000);
    return points == 0 ? List.of("no call was stopped") : findings;
  }

  private <T> List<T> sample(List<T> all, int size) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, Math.min(size, all.size()));
  }

  /** Tries the points of a pair, up to the first that goes wrong. */
  private void sweep(Case each) {
    var race = new Race(stage, each.start());
    var counter = new Pause(-1);
    List<Result> sequential =
        List.of(race.inOrder(each.pair(), counter), race.reversed(each.pair()));
    for (int point = 0; point < counter.statements(); point++) {
      points++;
      var pause = new Pause(point);
      Result result = race.interleaved(each.pair(), pause);
      boolean isRight =
          sequential.contains(result)
              || (mayDiffer(each.pair(), result, sequential) && passesAudit(race));
      if (result.hasThrown() || !isRight) {
        report(each, point + ", " + pause.reached.getNow("not reached"), result, sequential);
        return;
      }
    }
  }

  /**
   * Returns whether a call of several commits explains the result. A stock change's second commit
   * adds stock history, but must end in the state of a sequential run.
   */
  private static boolean mayDiffer(Pair pair, Result result, List<Result> sequential) {
    return pair.first().isMaintenance()
        || ((pair.first().mayCommitTwice() || pair.second().mayCommitTwice())
            && sequential.stream()
                .map(Result::withoutStockHistory)
                .anyMatch(result.withoutStockHistory()::equals));
  }

  private boolean passesAudit(Race race) {
    boolean passes = race.isAuditClean();
    audited += passes ? 1 : 0;
    return passes;
  }

  private void report(Case each, String point, Result result, List<Result> sequential) {
    findings.add(each.toString());
    System.out.printf(
        "wrong on %s: %s%n  before statement %.200s%n  first: %s%n  second: %s%n",
        stage, each, point, result.first(), result.second());
    printDifferences("in order", sequential.get(0), result);
    printDifferences("reversed", sequential.get(1), result);
  }

  private static void printDifferences(String order, Result expected, Result actual) {
    if (!expected.first().equals(actual.first())) {
      System.out.printf("  %s, first: %s%n", order, expected.first());
    }
    if (!expected.second().equals(actual.second())) {
      System.out.printf("  %s, second: %s%n", order, expected.second());
    }
    if (!expected.rows().equals(actual.rows())) {
      System.out.printf("  %s, missing rows: %s%n", order, onlyIn(expected, actual));
      System.out.printf("  %s, other rows: %s%n", order, onlyIn(actual, expected));
    }
  }

  private static List<String> onlyIn(Result result, Result other) {
    List<String> rows = new ArrayList<>(result.rows());
    other.rows().forEach(rows::remove);
    return rows;
  }
}
