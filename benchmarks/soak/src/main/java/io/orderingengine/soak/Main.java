package io.orderingengine.soak;

import java.io.IOException;
import java.util.Map;

/**
 * Runs one soak test against one database server, and prints the result. Called by {@code
 * .ci/soak}.
 */
public final class Main {
  private Main() {}

  /**
   * A soak test. The parameter {@code amount} sets the length of the run, for example as a number
   * of process kills or a number of minutes.
   */
  @FunctionalInterface
  private interface Goal {
    SoakResult run(ScriptedDatabaseServer server, int amount) throws Exception;
  }

  private static final Map<String, Goal> GOALS =
      Map.of(
          "kills", CrashRecoverySoak::run,
          "lost-responses", LostResponseSoak::run,
          "anomalies", IsolationAnomalyCheck::run,
          "load", MixedLoadSoak::run,
          "refunds", RefundCrashSoak::run,
          "aborted-commits", AbortedCommitCheck::run,
          "stale-reads", StaleReadCheck::run);

  /**
   * Runs a soak test. The arguments are the test's name, the server's control script, and the
   * length of the run.
   */
  public static void main(String[] arguments) throws Exception {
    Goal goal = GOALS.get(arguments[0]);
    if (goal == null) {
      throw new IllegalArgumentException(arguments[0] + " is none of " + GOALS.keySet());
    }
    SoakResult found;
    try (ScriptedDatabaseServer server = ScriptedDatabaseServer.start(arguments[1])) {
      found = goal.run(server, Integer.parseInt(arguments[2]));
    } catch (IOException | RuntimeException failure) {
      failure.printStackTrace();
      found = new SoakResult(false, failure.toString());
    }
    System.out.println(found.summary());
    System.exit(found.passed() ? 0 : 1);
  }
}
