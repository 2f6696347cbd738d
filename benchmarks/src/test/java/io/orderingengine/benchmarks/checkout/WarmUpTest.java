package io.orderingengine.benchmarks.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpTest {
  @Test
  void warmUpContinuesWhileThroughputRisesOrJitIsBusy() {
    assertThat(isStable(0, 200, 200, 200)).isFalse();
    assertThat(isStable(0, 10, 10, 10, 10)).as("too few calls").isFalse();
    assertThat(isStable(0, 120, 160, 200, 200)).isFalse();
    assertThat(isStable(0.5, 100, 100, 100, 100)).isFalse();
    assertThat(isStable(0.1, 60, 98, 100, 103, 99)).isTrue();
  }

  @Test
  void warmUpIgnoresRatesOfOtherScenarios() {
    assertThat(WarmUp.isStable(turns(0, 900, 900, 900, 100), turns(0, 100))).isFalse();
    assertThat(WarmUp.isStable(turns(0, 50, 60, 900, 900, 80, 100), turns(0, 50, 60, 80, 100)))
        .isFalse();
  }

  private static boolean isStable(double compiling, double... rates) {
    return WarmUp.isStable(turns(compiling, rates), turns(compiling, rates));
  }

  private static List<WarmUp.Turn> turns(double compiling, double... rates) {
    return Arrays.stream(rates)
        .mapToObj(rate -> new WarmUp.Turn(20 * rate, rate, compiling))
        .toList();
  }
}
