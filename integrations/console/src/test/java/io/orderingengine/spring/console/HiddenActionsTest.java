package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.value.Money;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the setting {@code console-hidden-actions}. */
final class HiddenActionsTest {
  private static ConsoleFixture hiding(InMemoryStore store, String... codes) {
    return ConsoleFixture.withRules(store, new ActionRules(Money.ZERO, null, Set.of(codes)));
  }

  @Test
  void hiddenActionIsNeitherOfferedNorAccepted() throws Exception {
    InMemoryStore store = InMemoryStore.create();
    ConsoleFixture open = hiding(store);
    ConsoleFixture limited = hiding(store, "exchange", "cancel");
    Order order =
        open.payByCard(Checkout.by(open.customer("Ada", 0)).item(open.shirt(50).get(0), 1), "card");
    String form = open.page("act?do=cancel&id=" + order.id());

    assertThat(open.orderPage(order.id())).contains("do=exchange", "do=cancel");
    assertThat(limited.orderPage(order.id()))
        .contains("do=refund")
        .doesNotContain("do=exchange", "do=cancel");
    assertThat(limited.send(ConsoleFixture.form(form)).getStatus()).isEqualTo(400);
    assertThat(open.find(order)).isEqualTo(order);
  }

  @Test
  void unknownActionIsRefusedWithTheKnownOnes() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> hiding(InMemoryStore.create(), "exchanges"))
        .withMessageContainingAll("'exchanges'", "cancel-orders", "write-off");
  }
}
