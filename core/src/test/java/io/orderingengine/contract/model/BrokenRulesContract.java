package io.orderingengine.contract.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.generators.CallSequenceGenerator;
import io.orderingengine.contract.model.generators.CallSequenceGenerator.Topic;
import io.orderingengine.contract.model.rules.ReferenceModel;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Mutation tests for {@link ModelContract}: its random sequences must detect each bug that is
 * seeded into the model.
 */
public abstract class BrokenRulesContract {
  private static final int MAX_SEEDS = 3_000;

  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  @Test
  void basicRuleMutantsAreDetectedAndShrunk() {
    BasicRuleMutants.ALL.forEach((name, factory) -> assertDetected(name, factory, ""));
  }

  @Test
  void paymentAndRefundMutantsAreDetected() {
    ModelMutant.PAYMENT_AND_REFUND_MUTANTS.forEach(
        bug -> assertDetected(bug.name(), bug.factory(), bug.expectedText()));
  }

  /**
   * The shrunk call sequences are longer than in the other tests, because ten refund attempts take
   * twenty calls.
   */
  @Test
  void refundSendingMutantsAreDetected() {
    RefundSendingMutants.ALL.forEach(
        bug -> assertDetected(bug.name(), bug.factory(), bug.expectedText(), Topic.SENDING));
  }

  @Test
  void unpaidOrderMutantsAreDetected() {
    UnpaidOrderMutants.ALL.forEach(
        bug -> assertDetected(bug.name(), bug.factory(), bug.expectedText(), Topic.UNPAID));
  }

  @Test
  void refundPartMutantsAreDetected() {
    ModelMutant.REFUND_PART_MUTANTS.forEach(
        bug -> assertDetected(bug.name(), bug.factory(), bug.expectedText(), Topic.TRADE));
  }

  private void assertDetected(
      String name, BasicRuleMutants.MutantFactory factory, String expectedText) {
    assertDetected(name, factory, expectedText, Topic.ANYTHING);
  }

  /**
   * Asserts that some call sequence detects the mutant. For speed, the sequence is found and shrunk
   * by comparing the mutant with the correct model. The shrunk sequence is then run against the
   * engine, to confirm that the engine also disagrees with the mutant.
   */
  private void assertDetected(
      String name, BasicRuleMutants.MutantFactory factory, String expectedText, Topic topic) {
    var correct = new ModelComparison(this::newFixture, ReferenceModel::new, answer -> {});
    var comparison = new ModelComparison(this::newFixture, factory::model, answer -> {});
    Optional<List<Call>> found =
        LongStream.rangeClosed(1, MAX_SEEDS)
            .filter(seed -> Topic.of(seed) == topic)
            .mapToObj(CallSequenceGenerator::of)
            .filter(comparison::differsFromTheModel)
            .findFirst();
    assertThat(found).as(name).isPresent();
    assertThat(comparison.difference(found.get())).as(name).isPresent();
    List<Call> shrunk = SequenceShrinker.shrink(found.get(), comparison::differsFromTheModel);
    assertThat(shrunk).as(name).hasSizeLessThanOrEqualTo(topic == Topic.SENDING ? 30 : 12);
    assertThat(comparison.difference(shrunk))
        .as(name)
        .get()
        .asString()
        .containsIgnoringCase(expectedText);
    assertThat(correct.difference(shrunk)).as("the same calls, " + name + " no longer").isEmpty();
  }
}
