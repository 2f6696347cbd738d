package io.orderingengine.spring.console.internal.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletResponse;

/** Tests the setting {@code console-hidden-actions}. */
final class HiddenActionsTest {
  private static ConsoleFixture hiding(InMemoryStore store, String... codes) {
    return ConsoleFixture.withRules(
        store, new ActionRules(Money.ZERO, null, Set.of(codes), List.of()));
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

  @Test
  void hidingTheRemovedReversalNamesTheActionToHideInstead() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> hiding(InMemoryStore.create(), "take-back-payment"))
        .withMessageContainingAll("'take-back-payment'", "hide 'correct-payment'");
  }

  private static int script(ConsoleFixture shop, String fields) throws Exception {
    return shop.send(post("/ordering-engine/act?" + fields)).getStatus();
  }

  private static Order invoice(ConsoleFixture shop) {
    Orders orders = shop.engine.orders();
    Order order =
        orders.place(Checkout.by(shop.customer("Ada", 0)).item(shop.mug(50), 1)).orElseThrow();
    return orders.acceptUnpaid(order.id()).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "waive, do=refund&amount=50",
    "waive, do=refund&amount=5",
    "waive, do=refund-orders",
    "refund, do=refund-orders",
    "cancel, do=cancel-orders",
    "cancel, do=take-back",
    "cancel, do=take-back-all",
    "ship, do=ship-orders&confirmed=true",
    "ship, do=already-left"
  })
  void otherActionDoesNotDoTheWorkOfAHiddenOne(String hidden, String fields) throws Exception {
    ConsoleFixture shop = hiding(InMemoryStore.create(), hidden);
    Order order = invoice(shop);

    script(shop, "%s&id=%s&orders=%2$s.%s.50".formatted(fields, order.id(), order.version()));

    assertThat(shop.find(order)).isEqualTo(order);
  }

  @Test
  void bulkRefundDoesNotExceedTheWaiveLimit() throws Exception {
    ConsoleFixture shop =
        ConsoleFixture.withRules(
            InMemoryStore.create(), new ActionRules(Money.ZERO, Money.of(5), Set.of(), List.of()));
    Order order = invoice(shop);

    script(shop, "do=refund-orders&orders=%s.%s.50".formatted(order.id(), order.version()));

    assertThat(shop.find(order)).isEqualTo(order);
  }

  @Test
  void returnOfAllParcelsDoesNotReplaceTheHiddenReturnOfOne() throws Exception {
    ConsoleFixture shop = hiding(InMemoryStore.create(), "take-back");
    Order order = shop.engine.orders().ship(invoice(shop).id()).orElseThrow();

    assertThat(script(shop, "do=take-back-all&id=" + order.id())).isEqualTo(400);
    assertThat(shop.find(order)).isEqualTo(order);
  }

  @Test
  void putOnSaleDoesNotTakeOffSale() throws Exception {
    ConsoleFixture shop = hiding(InMemoryStore.create(), "sale");

    assertThat(script(shop, "do=on-sale&on=false&id=" + shop.mug(50))).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({
    "returned, do=returned&id=1&repayment=1",
    "retry-events, do=retry-events",
    "retry-event, do=retry-event&subject=1&event=1",
    "retry-event, do=retry-events"
  })
  void hiddenActionOnRefundsOrEventsIsRefused(String hidden, String fields) throws Exception {
    MockHttpServletResponse response =
        hiding(InMemoryStore.create(), hidden).send(post("/ordering-engine/act?" + fields));

    String code = fields.replaceFirst("do=([^&]*).*", "$1");
    assertThat(response.getStatus()).isEqualTo(400);
    assertThat(ConsoleFixture.textOf(response.getContentAsString()))
        .contains(Message.ACTION_HIDDEN.in(Locale.ENGLISH, code));
  }
}
