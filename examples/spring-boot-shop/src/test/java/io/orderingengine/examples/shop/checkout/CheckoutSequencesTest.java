package io.orderingengine.examples.shop.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.shop.checkout.Shopper.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs every sequence of up to four steps, or of five with {@code -Dcheckout.steps=5}, which takes
 * a minute. {@link Shopper} has the steps and the rules.
 */
final class CheckoutSequencesTest {
  private static final int MAX_STEPS = Integer.getInteger("checkout.steps", 4);

  private final List<String> wrong = new ArrayList<>();
  private int sequences;

  @Test
  void noSequenceGoesWrong() {
    explore(List.of());

    System.out.printf("%d of %d sequences went wrong%n", wrong.size(), sequences);
    assertThat(wrong.stream().limit(10)).isEmpty();
  }

  private void explore(List<Step> steps) {
    sequences++;
    List<Step> possible;
    try (var shopper = new Shopper()) {
      steps.forEach(shopper::take);
      possible = shopper.possibleSteps();
      shopper.checkThatSheCanStillBuy();
    } catch (AssertionError | RuntimeException failure) {
      wrong.add(steps + ": " + failure);
      return;
    }
    if (steps.size() < MAX_STEPS) {
      for (Step next : possible) {
        List<Step> longer = new ArrayList<>(steps);
        longer.add(next);
        explore(longer);
      }
    }
  }
}
