package io.orderingengine.benchmarks;

import io.orderingengine.benchmarks.report.InterleavedJmhRunner;
import io.orderingengine.benchmarks.report.PerformanceReport;
import io.orderingengine.benchmarks.report.RushReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * The entry point of the benchmark jar. Runs {@link PerformanceReport} if the first argument is
 * {@code report}, {@link RushReport} if it is {@code rush}, or {@link InterleavedJmhRunner} if it
 * is {@code turns}. Any other command line is passed to JMH.
 */
public final class Main {
  private Main() {}

  public static void main(String[] args) throws IOException {
    if (args.length > 0 && (args[0].equals("report") || args[0].equals("rush"))) {
      report(args[0], List.of(args).subList(1, args.length));
      return;
    }
    try {
      if (args.length > 0 && args[0].equals("turns")) {
        turns(new CommandLineOptions(withDefaults(Arrays.copyOfRange(args, 1, args.length))));
      } else {
        org.openjdk.jmh.Main.main(withDefaults(args));
      }
    } catch (CommandLineOptionException | RunnerException e) {
      System.err.println("ERROR: " + e);
      System.exit(1);
    }
  }

  /** Adds the defaults that JMH's annotations cannot express. */
  static String[] withDefaults(String... args) throws CommandLineOptionException {
    var options = new CommandLineOptions(args);
    List<String> all = new ArrayList<>();
    // In synchronized iterations, finished callers starve those that wait for a connection. A short
    // warm-up needs them, because inserting the seed data would use up the first iteration.
    if (!options.shouldSyncIterations().hasValue() && options.getWarmupIterations().orElse(2) > 1) {
      Collections.addAll(all, "-si", "false");
    }
    // In memory, every order stays on the heap.
    if (options.getParameter("store").orElse(List.of()).contains("memory")) {
      all.addAll(options.getWarmupTime().hasValue() ? List.of() : List.of("-w", "500ms"));
      all.addAll(options.getMeasurementTime().hasValue() ? List.of() : List.of("-r", "500ms"));
    }
    Collections.addAll(all, args);
    return all.toArray(String[]::new);
  }

  private static void turns(CommandLineOptions options) throws IOException, RunnerException {
    if (options.shouldHelp()) {
      options.showHelp();
    } else {
      System.out.println(new InterleavedJmhRunner(options).run());
    }
  }

  private static void report(String name, List<String> args) {
    try {
      if (name.equals("rush")) {
        RushReport.run(args);
      } else {
        PerformanceReport.run(args);
      }
    } catch (IllegalArgumentException | IOException e) {
      System.err.println("ERROR: " + e);
      System.exit(1);
    }
  }
}
