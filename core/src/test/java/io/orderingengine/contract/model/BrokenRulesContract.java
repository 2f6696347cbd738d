package io.orderingengine.contract.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.RandomCalls.Topic;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Mutation tests for {@link ModelContract}: its random sequences must detect each bug that is
 * seeded into the model.
 */
public abstract class BrokenRulesContract {
  private static final int PLANTED_SEQUENCES = 3_000;

  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  @Test
  void basicRuleMutantsAreDetectedAndShrunk() {
    BentRules.ALL.forEach((name, bent) -> assertDetected(name, bent, ""));
  }

  @Test
  void paymentAndRefundMutantsAreDetected() {
    BentMoney.ALL.forEach(bug -> assertDetected(bug.name(), bug.bent(), bug.sign()));
  }

  /** These sequences shrink less than the others, because ten refund attempts take twenty calls. */
  @Test
  void refundSendingMutantsAreDetected() {
    BentSending.ALL.forEach(
        bug -> assertDetected(bug.name(), bug.bent(), bug.sign(), Topic.SENDING));
  }

  @Test
  void unpaidOrderMutantsAreDetected() {
    BentUnpaid.ALL.forEach(bug -> assertDetected(bug.name(), bug.bent(), bug.sign(), Topic.UNPAID));
  }

  private void assertDetected(String name, BentRules.Bent bent, String sign) {
    assertDetected(name, bent, sign, Topic.ANYTHING);
  }

  /**
   * Asserts that some sequence detects a mutant. Searches and shrinks against the correct model,
   * which is fast, and then confirms the difference against the engine.
   */
  private void assertDetected(String name, BentRules.Bent bent, String sign, Topic topic) {
    var right = new Comparison(this::newFixture, Model::new, answer -> {});
    var comparison = new Comparison(this::newFixture, bent::model, answer -> {});
    Optional<List<Call>> found =
        LongStream.rangeClosed(1, PLANTED_SEQUENCES)
            .filter(seed -> Topic.of(seed) == topic)
            .mapToObj(RandomCalls::of)
            .filter(comparison::differsFromTheModel)
            .findFirst();
    assertThat(found).as(name).isPresent();
    assertThat(comparison.difference(found.get())).as(name).isPresent();
    List<Call> few = Shrinking.of(found.get(), comparison::differsFromTheModel);
    assertThat(few).as(name).hasSizeLessThanOrEqualTo(topic == Topic.SENDING ? 30 : 12);
    assertThat(comparison.difference(few)).as(name).get().asString().containsIgnoringCase(sign);
    assertThat(right.difference(few)).as("the same calls, " + name + " no longer").isEmpty();
  }
}
