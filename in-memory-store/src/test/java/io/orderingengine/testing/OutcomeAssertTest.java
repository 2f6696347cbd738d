package io.orderingengine.testing;

import static io.orderingengine.testing.OutcomeAssert.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutcomeAssertTest {
  private static final OutOfStock SOLD_OUT = new OutOfStock(ProductOptionId.of(7), 2, 1);

  private final Outcome<String> accepted = Outcome.accepted("100%d");
  private final Outcome<String> replayed = Outcome.replayed("100%d");
  private final Outcome<String> rejected = Outcome.rejected(SOLD_OUT);

  @Test
  void matchingOutcomesPass() {
    assertThat(assertThat(accepted).isAccepted().isAcceptedFirstTime().value()).isEqualTo("100%d");
    assertThat(replayed).isAccepted().isReplayed().isEqualTo(accepted);
    assertThat(rejected).isRejectedWith(OutOfStock.class).returns(1L, OutOfStock::available);
  }

  @Test
  void failureShowsWhatTheOutcomeWas() {
    assertThatThrownBy(() -> assertThat(rejected).as("checkout").isAccepted())
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("[checkout]", SOLD_OUT.toString(), SOLD_OUT.message());
    assertThatThrownBy(() -> assertThat(rejected).isRejectedWith(NotForSale.class))
        .hasMessageContainingAll("NotForSale", SOLD_OUT.message());
    assertThatThrownBy(() -> assertThat(accepted).isRejectedWith(NotForSale.class))
        .hasMessageContaining("accepted with:\n  100%d");
    assertThatThrownBy(() -> assertThat(accepted).isReplayed()).hasMessageContaining("be a replay");
    assertThatThrownBy(() -> assertThat(replayed).isAcceptedFirstTime())
        .hasMessageContaining("was a replay");
  }

  @Test
  void replayPrintsAsOne() {
    assertThat(List.of(accepted, replayed))
        .hasToString("[Accepted[value=100%d], Replayed[value=100%d]]");
  }
}
