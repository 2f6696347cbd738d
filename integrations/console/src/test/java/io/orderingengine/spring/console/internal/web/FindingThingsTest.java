package io.orderingengine.spring.console.internal.web;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ExportedTable;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that searches, lists and reports lead to everything that they count. */
final class FindingThingsTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final UserId ada = shop.customer("Ada", 1_000_000);
  private final List<ProductOptionId> sizes = shop.shirt(900);
  private final Checkout cart = Checkout.by(ada).item(sizes.get(1), 1);

  private String follow(String page, String link) {
    return shop.page(linkOf(page, link));
  }

  @Test
  void reportLeadsToEveryProductAndItsOptions() {
    IntStream.rangeClosed(1, 55)
        .forEach(price -> orders.checkout(Checkout.by(ada).item(shop.mug(price), 1)).orElseThrow());
    orders.checkout(cart.item(sizes.get(0), 2)).orElseThrow();

    String first = follow(shop.page("reports"), "All products");

    assertThat(textOf(first)).contains("|Mug|7|", "|Other products|21|", "|All|4,240|");
    assertThat(textOf(follow(first, "More")))
        .contains("|Mug|6|", "|Mug|1|", "|All|4,240|")
        .doesNotContain("Shirt", "More");
    assertThat(textOf(follow(first, "Options")))
        .contains("|Shirt, S|1,800|2|", "|Shirt, M|900|1|", "|All|2,700|");
  }

  @Test
  void reportHasOneAmountThatIsNotAllocated() {
    OrderId id =
        orders
            .checkout(cart.addCharge(sizes.get(1), Money.of(90)).addFee(Money.of(50)))
            .orElseThrow()
            .id();
    orders.grantRefund(id, NewRefund.empty().remainingFee(), "fee").orElseThrow();
    orders.refundGoodwill(id, Money.of(7)).orElseThrow();

    assertThat(textOf(shop.page("reports"))).containsOnlyOnce("Not allocated");
  }

  @Test
  void emailAddressOfAReturningGuestListsHerOrders() {
    List<OrderId> ids = new ArrayList<>();
    for (int visit = 0; visit < 3; visit++) {
      NewUser guest =
          NewUser.named("Grace").email("grace@example.org").externalId("guest:" + visit);
      ids.add(
          orders
              .place(cart.user(shop.engine.users().register(guest).orElseThrow().id()))
              .orElseThrow()
              .id());
    }

    String found = textOf(shop.page("find?q=grace@example.org"));

    assertThat(found).doesNotContain("guest:");
    assertThat(ids)
        .allSatisfy(
            id ->
                assertThat(found)
                    .containsPattern(id + "\\|[^|]+\\|Grace\\|Awaiting payment\\|[^|]+\\|900"));
  }

  @Test
  void openInvoicesHaveATotalAndAnExportBeyondTheirFirstPage() throws Exception {
    Checkout mug = Checkout.by(ada).item(shop.mug(10), 1);
    for (int i = 0; i < 60; i++) {
      OrderId id = orders.acceptUnpaid(orders.place(mug).orElseThrow().id()).orElseThrow().id();
      orders.ship(id).orElseThrow();
    }

    String list = shop.page("open-invoices");

    assertThat(shop.page("")).contains("href=\"open-invoices\"");
    assertThat(textOf(list)).contains("Open invoices: 60. Total due: 600");
    assertThat(ExportedTable.of(shop, linkOf(list, "Export CSV")).column("Amount due"))
        .hasSize(60)
        .containsOnly("10");
  }

  @Test
  void skuOpensOnlyItsOwnOption() {
    shop.engine.catalog().changeOptionExternalId(sizes.get(1), "SHIRT-M").orElseThrow();

    assertThat(linkOf(shop.page("find?q=SHIRT-M"), "Change stock")).endsWith("id=" + sizes.get(1));
  }

  @Test
  void orderThatWaitsForStockIsNowhereToShip() {
    shop.engine.catalog().setStockLevel(sizes.get(1), 0, 5, null).orElseThrow();
    orders.acceptUnpaid(orders.place(cart).orElseThrow().id()).orElseThrow();

    assertThat(textOf(shop.page(EntityType.CUSTOMER.url(ada.value()))))
        .contains("Amounts due", "Waiting for stock")
        .doesNotContain("To ship");
  }

  @Test
  void heldUnpaidOrderIsCountedAndListedAsOnHold() {
    OrderId held = orders.place(cart.hold("review")).orElseThrow().id();
    OrderId other = orders.place(cart).orElseThrow().id();

    assertThat(shop.page("")).contains("orders?state=ON_HOLD");
    assertThat(textOf(shop.page("orders?state=ON_HOLD")))
        .contains("|" + held + "|")
        .doesNotContain("|" + other + "|");
  }
}
