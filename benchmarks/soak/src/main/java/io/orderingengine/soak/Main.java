package io.orderingengine.soak;

import java.io.IOException;
import java.nio.file.Path;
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
   * length of the run. {@code file-kills} needs no server, and takes a folder instead.
   */
  public static void main(String[] arguments) throws Exception {
    SoakResult found;
    try {
      found = run(arguments[0], arguments[1], Integer.parseInt(arguments[2]));
    } catch (IOException | RuntimeException failure) {
      failure.printStackTrace();
      found = new SoakResult(false, failure.toString());
    }
    System.out.println(found.summary());
    System.exit(found.passed() ? 0 : 1);
  }

  private static SoakResult run(String name, String location, int amount) throws Exception {
    if (name.equals("file-kills")) {
      return FileCrashSoak.run(Path.of(location), amount);
    }
    Goal goal = GOALS.get(name);
    if (goal == null) {
      throw new IllegalArgumentException(name + " is none of " + GOALS.keySet());
    }
    try (ScriptedDatabaseServer server = ScriptedDatabaseServer.start(location)) {
      return goal.run(server, amount);
    }
  }
}
