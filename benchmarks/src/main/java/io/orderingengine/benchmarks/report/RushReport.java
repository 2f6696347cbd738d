package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.checkout.RushTrial;
import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Implementation;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs a {@link RushTrial} for the engine and each baseline, and draws the results. */
public final class RushReport {
  private static final List<String> RATES = List.of("150", "500", "1200", "2400", "4800");

  private RushReport() {}

  /** Takes the arrival rates, and writes the results to {@code benchmarks/target/rush}. */
  public static void run(List<String> rates) throws IOException {
    if (Runtime.version().feature() < 21
        || !rates.stream().allMatch(rate -> rate.matches("[1-9]\\d{0,4}"))) {
      throw new IllegalArgumentException(
          "rush needs JDK 21 or later, and takes arrivals per second from 1 to 99999");
    }
    Path folder = Files.createDirectories(DatabaseServer.target().resolve("rush"));
    Path results = Files.write(folder.resolve("rush.csv"), List.of(RushTrial.COLUMNS));
    for (var each : List.of(Implementation.OURS, Implementation.JDBC, Implementation.JPA)) {
      fork(each, results, rates.isEmpty() ? RATES : rates);
    }
    Files.writeString(folder.resolve("rush.svg"), chart(results));
    System.out.printf(
        "%n%s%nThe results and the chart are in %s%n", Files.readString(results), folder);
  }

  private static void fork(Implementation kind, Path results, List<String> rates)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(DatabaseServer.share(StoreKind.POSTGRESQL));
    Collections.addAll(
        command,
        "-cp",
        System.getProperty("java.class.path"),
        RushTrial.class.getName(),
        kind.name(),
        results.toString());
    command.addAll(rates);
    if (new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue() != 0) {
      throw new IOException("the rush on " + kind + " has failed");
    }
  }

  static String chart(Path results) throws IOException {
    Map<Implementation, List<LineChart.Point>> lines = new EnumMap<>(Implementation.class);
    for (String line : Files.readString(results).lines().skip(1).toList()) {
      String[] cells = line.split(",", -1);
      int paid = Integer.parseInt(cells[2]);
      lines
          .computeIfAbsent(Implementation.valueOf(cells[0]), none -> new ArrayList<>())
          .add(new LineChart.Point(Integer.parseInt(cells[1]), paid, paid, paid));
    }
    lines.values().forEach(line -> line.sort(Comparator.comparingInt(LineChart.Point::load)));
    return new LineChart(lines, arrivals -> arrivals)
        .draw(
            "PostgreSQL, a rush of card purchases: paid orders per second",
            "Buyers arrive at a fixed rate. The second half of one run per point",
            "arrivals per second");
  }
}
