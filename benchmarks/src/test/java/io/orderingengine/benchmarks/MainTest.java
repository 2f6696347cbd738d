package io.orderingengine.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.options.CommandLineOptions;

class MainTest {
  @Test
  void iterationsAreUnsynchronizedByDefault() throws Exception {
    var options = new CommandLineOptions(Main.withDefaults("checkout", "-t", "8"));

    assertThat(options.shouldSyncIterations().orElse(true)).isFalse();
    assertThat(options.getIncludes()).containsExactly("checkout");
  }

  @Test
  void iterationsInMemoryAreShortUnlessSet() throws Exception {
    var options = new CommandLineOptions(Main.withDefaults("-p", "store=memory", "-r", "3s"));

    assertThat(options.getWarmupTime().get()).hasToString("500 ms");
    assertThat(options.getMeasurementTime().get()).hasToString("3 s");
  }

  @Test
  void explicitChoiceAndShortWarmUpAreUnchanged() throws Exception {
    assertThat(Main.withDefaults("-si", "true")).containsExactly("-si", "true");
    assertThat(Main.withDefaults("-wi", "1")).containsExactly("-wi", "1");
  }
}
