package io.orderingengine.benchmarks.checkout;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the {@linkplain Scenario scenarios}, each store in a fresh JVM, and writes a table and a
 * chart.
 */
public final class Report {
  private static final String PUBLISH = "--publish";
  private static final Pattern TABLE = Pattern.compile("(?m)^\\| scenario \\|.*\\R(?:\\|.*\\R)+");

  private Report() {}

  /**
   * Writes to {@code benchmarks/target/report}.
   *
   * @param args the names of scenarios, or none for all; or {@code --publish} to measure all and
   *     update the documents
   */
  public static void run(List<String> args) throws IOException, InterruptedException {
    boolean publishes = args.equals(List.of(PUBLISH));
    List<Scenario> scenarios =
        publishes || args.isEmpty()
            ? Scenario.ALL
            : args.stream().distinct().map(Scenario::named).toList();
    Path folder = Files.createDirectories(DatabaseServer.target().resolve("report"));
    Path turns = Files.write(folder.resolve("turns.csv"), List.of(Comparison.HEADER));
    for (StoreKind store : scenarios.stream().map(Scenario::store).distinct().toList()) {
      measure(turns, scenarios.stream().filter(scenario -> scenario.store() == store).toList());
    }
    List<Comparison> comparisons = Comparison.of(scenarios, Files.readAllLines(turns));
    Files.writeString(folder.resolve("performance.md"), Comparison.table(comparisons));
    Files.writeString(folder.resolve("performance.svg"), RatioChart.of(comparisons));
    if (publishes) {
      publish(comparisons, DatabaseServer.target().resolve("../../docs"));
    }
    System.out.printf(
        "%n%s%nThe table, the chart and each turn are in %s%n",
        Comparison.table(comparisons), folder);
  }

  private static void measure(Path turns, List<Scenario> scenarios)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    Collections.addAll(
        command, Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx8g");
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    Collections.addAll(
        command,
        "-cp",
        System.getProperty("java.class.path"),
        Rounds.class.getName(),
        turns.toString());
    scenarios.forEach(scenario -> command.add(scenario.name()));
    if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
      throw new IOException("the measurement on " + scenarios.get(0).store() + " has failed");
    }
  }

  /** Replaces the table and the chart in the documents. */
  static void publish(List<Comparison> comparisons, Path docs) throws IOException {
    Path page = docs.resolve("performance.md");
    Matcher table = TABLE.matcher(Files.readString(page));
    if (!table.find()) {
      throw new IOException(page + " has no table of scenarios");
    }
    Files.writeString(
        page, table.replaceFirst(Matcher.quoteReplacement(Comparison.table(comparisons))));
    Files.writeString(docs.resolve("performance.svg"), RatioChart.of(comparisons));
  }
}
