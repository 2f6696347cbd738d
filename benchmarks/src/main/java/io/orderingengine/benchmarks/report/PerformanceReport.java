package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.database.DatabaseServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@code report} command, which measures {@link Scenarios} with JMH, and derives a table and a
 * chart from JMH's JSON files.
 */
public final class PerformanceReport {
  private static final String PUBLISH = "--publish";
  private static final String RESUME = "--resume";
  private static final Pattern TABLE = Pattern.compile("(?m)^\\| scenario +\\|.*\\R(?:\\|.*\\R)+");
  private static final String LEGEND =
      """
      Rates count checkouts, unless the scenario names another operation.
      With a hot SKU, every order contains the same product option.""";

  private PerformanceReport() {}

  /**
   * Runs the scenarios, and writes the results to {@code benchmarks/target/report}.
   *
   * @param args scenario names, or none for all scenarios. {@code --resume} keeps the previous
   *     run's measurements, and measures only the named scenarios, or the missing scenarios if none
   *     is named. {@code --publish} updates the documentation; without names, it measures only the
   *     published scenarios.
   */
  public static void run(List<String> args) throws IOException, InterruptedException {
    Path path = Files.createDirectories(DatabaseServer.target().resolve("report"));
    var folder = new ResultFolder(path);
    List<String> failed = measure(folder, select(args, folder));
    List<ScenarioComparison> comparisons = folder.read(Scenarios.ALL);
    if (!comparisons.isEmpty()) {
      String table = ReportTables.markdown(comparisons);
      Files.writeString(path.resolve("performance.md"), table);
      Files.writeString(path.resolve("performance.svg"), ThroughputChart.of(comparisons));
      Files.write(path.resolve("turns.csv"), ReportTables.csv(comparisons));
      System.out.printf("%n%s%n%s%nJMH's results and its log are in %s%n", table, LEGEND, path);
    }
    if (!failed.isEmpty()) {
      throw new IOException(
          "the measurement on %s has failed: see %s, and continue with %s"
              .formatted(failed, folder.log(), RESUME));
    }
    if (args.contains(PUBLISH)) {
      publish(folder, DatabaseServer.target().resolve("../.."));
    }
  }

  /** Returns the scenarios to measure, and deletes the measurements that they replace. */
  static List<BenchmarkScenario> select(List<String> args, ResultFolder folder) throws IOException {
    List<BenchmarkScenario> named =
        Scenarios.named(
            args.stream().filter(arg -> !arg.equals(PUBLISH) && !arg.equals(RESUME)).toList());
    if (args.contains(RESUME)) {
      folder.delete(named);
    } else {
      folder.delete(Scenarios.ALL);
      Files.deleteIfExists(folder.log());
    }
    List<BenchmarkScenario> wanted =
        args.contains(PUBLISH) ? Scenarios.PUBLISHED : Scenarios.COMPARED;
    return named.isEmpty() ? wanted.stream().filter(each -> !folder.has(each)).toList() : named;
  }

  /** Measures each setup in a fresh JVM, and returns the titles of those that have failed. */
  static List<String> measure(ResultFolder folder, List<BenchmarkScenario> scenarios)
      throws IOException, InterruptedException {
    List<SetupProcess> processes =
        scenarios.stream()
            .collect(
                Collectors.groupingBy(
                    BenchmarkScenario::setup, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(ofSetup -> new SetupProcess(folder, ofSetup))
            .toList();
    long secondsLeft = processes.stream().mapToLong(SetupProcess::estimatedSeconds).sum();
    List<String> failed = new ArrayList<>();
    for (SetupProcess process : processes) {
      if (!process.run(secondsLeft)) {
        failed.add(process.title());
      }
      secondsLeft -= process.estimatedSeconds();
    }
    return failed;
  }

  /** Replaces the table, the chart and JMH's results in the repository. */
  static void publish(ResultFolder folder, Path repository) throws IOException {
    List<ScenarioComparison> comparisons = folder.read(Scenarios.PUBLISHED);
    if (comparisons.size() < Scenarios.PUBLISHED.size()) {
      throw new IOException("some published scenarios have no results: continue with " + RESUME);
    }
    Path page = repository.resolve("docs/performance.md");
    Matcher table = TABLE.matcher(Files.readString(page));
    if (!table.find()) {
      throw new IOException(page + " has no table of scenarios");
    }
    Files.writeString(
        page, table.replaceFirst(Matcher.quoteReplacement(ReportTables.markdown(comparisons))));
    Files.writeString(repository.resolve("docs/performance.svg"), ThroughputChart.of(comparisons));
    var kept = new ResultFolder(Files.createDirectories(repository.resolve("benchmarks/results")));
    kept.delete(Scenarios.ALL);
    for (ScenarioComparison comparison : comparisons) {
      kept.writeCompact(comparison);
    }
  }
}
