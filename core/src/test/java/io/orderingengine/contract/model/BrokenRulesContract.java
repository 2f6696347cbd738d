package io.orderingengine.contract.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.RandomCalls.Topic;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Breaks the rules of the model on purpose, which {@link ModelContract} has to find. */
public abstract class BrokenRulesContract {
  private static final int PLANTED_SEQUENCES = 3_000;

  /** A fresh set of rows. */
  protected abstract StoreFixture newFixture();

  @Test
  void aBrokenRuleIsFoundAndShrunk() {
    BentRules.ALL.forEach((name, bent) -> assertFound(name, bent, ""));
  }

  @Test
  void aBrokenRuleOfMoneyIsFoundForItsOwnSake() {
    BentMoney.ALL.forEach(bug -> assertFound(bug.name(), bug.bent(), bug.sign()));
  }

  /** Ten attempts take twenty calls, so these sequences cannot become as short as the others. */
  @Test
  void aBrokenRuleOfSendingIsFoundForItsOwnSake() {
    BentSending.ALL.forEach(bug -> assertFound(bug.name(), bug.bent(), bug.sign(), Topic.SENDING));
  }

  @Test
  void aBrokenRuleOfUnpaidOrdersIsFoundForItsOwnSake() {
    BentUnpaid.ALL.forEach(bug -> assertFound(bug.name(), bug.bent(), bug.sign(), Topic.UNPAID));
  }

  private void assertFound(String name, BentRules.Bent bent, String sign) {
    assertFound(name, bent, sign, Topic.ANYTHING);
  }

  /** Hunts and shrinks between models, where that is quick; then the store must tell as well. */
  private void assertFound(String name, BentRules.Bent bent, String sign, Topic topic) {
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
