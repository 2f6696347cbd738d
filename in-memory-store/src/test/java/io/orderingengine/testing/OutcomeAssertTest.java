package io.orderingengine.testing;

import static io.orderingengine.testing.OutcomeAssert.assertThatOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.ObjectAssert;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

final class OutcomeAssertTest {
  private static final OutOfStock SOLD_OUT = new OutOfStock(ProductOptionId.of(7), 2, 1);

  private final Outcome<String> accepted = Outcome.accepted("100%d");
  private final Outcome<String> replayed = Outcome.replayed("100%d");
  private final Outcome<String> rejected = Outcome.rejected(SOLD_OUT);

  @Test
  void matchingOutcomesPass() {
    assertThat(assertThatOutcome(accepted).isAccepted().isAcceptedFirstTime().value())
        .isEqualTo("100%d");
    assertThatOutcome(replayed).isAccepted().isReplayed().isEqualTo(accepted);
    assertThatOutcome(rejected).isRejectedWith(OutOfStock.class).returns(1L, OutOfStock::available);
  }

  @Test
  void failureShowsWhatTheOutcomeWas() {
    assertThatThrownBy(() -> assertThatOutcome(rejected).as("checkout").isAccepted())
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("[checkout]", SOLD_OUT.toString(), SOLD_OUT.message());
    assertThatThrownBy(() -> assertThatOutcome(rejected).isRejectedWith(NotForSale.class))
        .hasMessageContainingAll("NotForSale", SOLD_OUT.message());
    assertThatThrownBy(() -> assertThatOutcome(accepted).isRejectedWith(NotForSale.class))
        .hasMessageContaining("accepted with:\n  100%d");
    assertThatThrownBy(() -> assertThatOutcome(accepted).isReplayed())
        .hasMessageContaining("be a replay");
    assertThatThrownBy(() -> assertThatOutcome(replayed).isAcceptedFirstTime())
        .hasMessageContaining("was a replay");
  }

  @Test
  void descriptionSurvivesNavigation() {
    assertThatThrownBy(
            () ->
                assertThatOutcome(rejected)
                    .as("checkout")
                    .isRejectedWith(OutOfStock.class)
                    .returns(9L, OutOfStock::available))
        .hasMessageContaining("[checkout]");
    assertThatThrownBy(() -> assertThatOutcome(rejected).as("checkout").value())
        .hasMessageContaining("[checkout]");
  }

  @Test
  @SuppressWarnings("unchecked") // class literals are raw
  void assertJCanProxyTheAssertions() {
    var softly = new SoftAssertions();
    OutcomeAssert<String> proxy = softly.proxy(OutcomeAssert.class, Outcome.class, rejected);
    proxy.isAccepted().isRejectedWith(OutOfStock.class).returns(9L, OutOfStock::available);
    assertThat(softly.errorsCollected()).hasSize(2);
  }

  @Test
  void softAssertionsCollectFailuresOfOutcomeAndRejection() {
    var softly = new SoftAssertions();
    assertThatOutcome(softly, rejected).as("first").isAccepted().isEqualTo(accepted);
    assertThatOutcome(softly, rejected)
        .as("second")
        .isRejectedWith(OutOfStock.class)
        .returns(9L, OutOfStock::available)
        .extracting(OutOfStock::available)
        .isEqualTo(8L);
    assertThat(assertThatOutcome(softly, accepted).isAccepted().value()).isEqualTo("100%d");
    assertThat(softly.errorsCollected())
        .extracting(error -> error.getMessage().substring(0, 4))
        .containsExactly("[fir", "[fir", "[sec", "[sec");
  }

  @Test
  void softChainIsSkippedAfterWrongOutcome() {
    var softly = new SoftAssertions();
    ObjectAssert<OutOfStock> rest =
        assertThatOutcome(softly, accepted).isRejectedWith(OutOfStock.class);
    rest.returns(1L, OutOfStock::available)
        .satisfies(reason -> assertThat(reason.available()).isOne());
    rest.extracting(OutOfStock::available).extracting(Object::toString).isEqualTo("1");
    rest.extracting(OutOfStock::available, InstanceOfAssertFactories.LONG).isOne();
    rest.extracting(OutOfStock::available, OutOfStock::code).contains(1L);
    rest.matches(reason -> reason.available() == 1)
        .satisfiesAnyOf(reason -> assertThat(reason.available()).isOne());
    rest.extracting("available").isEqualTo(1L);
    assertThat(softly.errorsCollected()).singleElement().asString().contains("accepted with");
  }

  @Test
  void missingValueEndsSoftAssertionsWithAllFailures() {
    var softly = new SoftAssertions();
    assertThatOutcome(softly, accepted).isReplayed();
    assertThatThrownBy(() -> assertThatOutcome(softly, rejected).value())
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("be a replay", SOLD_OUT.message());
  }

  @Test
  void replayPrintsAsOne() {
    assertThat(List.of(accepted, replayed))
        .hasToString("[Accepted[value=100%d], Replayed[value=100%d]]");
  }
}
