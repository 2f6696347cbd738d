package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the corrections of an order's address and email address. */
final class EditDetailsTest {
  private final ConsoleFixture shop =
      ConsoleFixture.withRules(
          InMemoryStore.create(),
          new ActionRules(Money.ZERO, null, Set.of(), List.of("street", "city")));
  private final UserId ada =
      shop.engine
          .users()
          .register(NewUser.named("Ada").email("ada@exmaple.org"))
          .orElseThrow()
          .id();
  private final OrderId id =
      shop.payByCard(
              Checkout.by(ada)
                  .item(shop.mug(50), 1)
                  .metadata("street", "12 Mill Road")
                  .metadata("email", "ada@exmaple.org"),
              "pi")
          .id();

  private String save(String key, String value) throws Exception {
    return shop.performAction("act?do=metadata&id=" + id, "value-" + key, value);
  }

  @Test
  void addressKeepsItsLinesUntilTheOrderHasShipped() throws Exception {
    assertThat(save("street", " ")).contains("Nothing was changed", "needs its whole address");
    assertThat(shop.engine.orders().metadata(id)).containsKey("street");

    shop.engine.orders().ship(id).orElseThrow();
    save("street", "");

    assertThat(shop.engine.orders().metadata(id)).doesNotContainKey("street");
  }

  @Test
  void correctedEmailAddressIsShownAndFound() throws Exception {
    assertThat(save("email", "ada@example.org")).doesNotContain("exmaple");

    assertThat(textOf(shop.page("find?q=ada@example.org"))).contains("|" + id + "|To ship|");
  }

  @Test
  void invalidEmailAddressChangesNothing() throws Exception {
    assertThat(save("email", "ada")).contains("Nothing was changed");

    assertThat(shop.engine.orders().metadata(id)).containsEntry("email", "ada@exmaple.org");
  }
}
