package io.orderingengine.benchmarks;

import io.orderingengine.benchmarks.report.InterleavedJmhRunner;
import io.orderingengine.benchmarks.report.PerformanceReport;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * The entry point of the benchmark jar. Runs {@link PerformanceReport} if the first argument is
 * {@code report}, or {@link InterleavedJmhRunner} if it is {@code turns}. Any other command line is
 * passed to JMH.
 */
public final class Main {
  private Main() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length > 0 && args[0].equals("report")) {
      report(List.of(args).subList(1, args.length));
      return;
    }
    if (args.length == 0 || !args[0].equals("turns")) {
      org.openjdk.jmh.Main.main(args);
      return;
    }
    try {
      var options = new CommandLineOptions(Arrays.copyOfRange(args, 1, args.length));
      if (options.shouldHelp()) {
        options.showHelp();
      } else {
        System.out.println(new InterleavedJmhRunner(options).run());
      }
    } catch (CommandLineOptionException | RunnerException e) {
      System.err.println("ERROR: " + e);
      System.exit(1);
    }
  }

  private static void report(List<String> args) throws InterruptedException {
    try {
      PerformanceReport.run(args);
    } catch (IllegalArgumentException | IOException e) {
      System.err.println("ERROR: " + e);
      System.exit(1);
    }
  }
}
