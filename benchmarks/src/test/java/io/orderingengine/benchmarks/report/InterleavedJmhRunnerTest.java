package io.orderingengine.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/** Tests the {@code turns} command with real, very short JMH runs. */
@Tag("soak")
class InterleavedJmhRunnerTest {
  @BeforeAll
  static void runBesideOthers() {
    System.setProperty("jmh.ignoreLock", "true");
  }

  @Test
  void runsEveryImplementationInEveryRound(@TempDir Path directory) throws Exception {
    Path json = directory.resolve("figures.json");
    JmhResultTable table =
        run(
            "[.]CheckoutBenchmark[.]checkout$",
            "-p",
            "store=memory",
            "-p",
            "arm=ours,maps",
            "-f",
            "2",
            "-rf",
            "json",
            "-rff",
            json.toString());
    assertThat(table.toString()).contains("memory hot checkout, ops/s", "ours / maps", "own CPU");
    assertThat(Files.readString(json)).containsPattern("(?s)(\"arm\".*){4}");
  }

  @Test
  void runFailsForUnsupportedCombinationOfStoreAndImplementation() {
    assertThatThrownBy(
            () -> run("[.]CheckoutBenchmark[.]checkout$", "-p", "store=memory", "-p", "arm=jdbc"))
        .isInstanceOf(RunnerException.class);
  }

  @Test
  void simulatedNetworkDelayIncreasesMeasuredLatency() throws Exception {
    // A shorter run can use less than one tick of the database's CPU time.
    JmhResultTable table =
        runFor(
            "3s", "shownCheckout", "-p", "arm=ours", "-f", "1", "-jvmArgsAppend", "-Dnetwork=20");
    assertThat(table.toString())
        .contains("p0.50, ms/op", "database CPU")
        .doesNotContainPattern("p0.50, ms/op\\R +ours +1?\\d\\.");
  }

  private static JmhResultTable run(String... arguments) throws Exception {
    return runFor("100ms", arguments);
  }

  private static JmhResultTable runFor(String time, String... arguments) throws Exception {
    Stream<String> brief = Stream.of("-t", "2", "-wi", "1", "-w", "100ms", "-i", "1", "-r", time);
    String[] all = Stream.concat(Arrays.stream(arguments), brief).toArray(String[]::new);
    return new InterleavedJmhRunner(new CommandLineOptions(all)).run();
  }
}
