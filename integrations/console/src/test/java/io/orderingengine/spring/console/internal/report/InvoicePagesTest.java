package io.orderingengine.spring.console.internal.report;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ExportedTable;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests payment terms, the list of open invoices, and the export of invoices. */
final class InvoicePagesTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final ProductOptionId mug = shop.mug(50);
  private final Checkout cart = Checkout.by(shop.customer("<b>Ada", 100_000)).item(mug, 2);
  private final Order order = orders.place(cart.externalId("=WEB-1")).orElseThrow();

  private String accept(String days) throws Exception {
    String form = shop.page(linkOf(shop.orderPage(order.id()), "Allow shipping unpaid"));
    assertThat(form).contains("value=\"accept\"");
    return textOf(shop.submitForm(form, "days", days));
  }

  @ParameterizedTest
  @CsvSource({"30, 30 days", "1, 1 day", "0, 0 days"})
  void slipOfAnOrderOnTermsCollectsNothing(String days, String term) throws Exception {
    assertThat(accept(days)).contains("|Payment term|" + term + "|");
    assertThat(shop.text("packing-slips"))
        .contains("|Payment term: " + term + "|")
        .doesNotContain("collect");
  }

  @Test
  void orderWithoutDaysIsCashOnDelivery() throws Exception {
    assertThat(accept("")).doesNotContain("Payment term");
    assertThat(shop.text("packing-slips")).contains("Amount to collect: 100");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "3651", "1.5", "soon", "4294967326"})
  void invalidTermAcceptsNothing(String days) throws Exception {
    assertThat(accept(days)).contains("Enter a whole number of days");
    assertThat(shop.find(order)).isEqualTo(order);
  }

  @Test
  void historyNamesAChangedTerm() {
    orders.acceptOnTerms(order.id(), 30).orElseThrow();
    orders.acceptOnTerms(order.id(), 45).orElseThrow();

    assertThat(shop.orderPage(order.id())).contains("Payment term changed to 45 days.");
  }

  @Test
  void openInvoicesHaveTheirDueDateAndAge() throws Exception {
    orders.acceptOnTerms(order.id(), 10).orElseThrow();
    orders.ship(order.id(), NewShipment.of(mug, 1), "half").orElseThrow();
    shop.advanceTime(Duration.ofDays(9));
    OrderId cash = orders.acceptUnpaid(orders.place(cart).orElseThrow().id()).orElseThrow().id();
    orders.ship(cash).orElseThrow();
    shop.advanceTime(Duration.ofDays(1));
    String list = linkOf(shop.page("reports"), "Open invoices");

    assertThat(shop.page(list)).doesNotContain("Overdue", "<b>Ada");
    shop.advanceTime(Duration.ofDays(1));
    assertThat(shop.text(list))
        .contains(
            "|" + order.id() + "|<b>Ada|2026-03-01|2026-03-11 |Overdue|11 days|100|",
            "|" + cash + "|<b>Ada|2026-03-10|On delivery|2 days|100|");
  }

  @Test
  void exportCoversItsPeriodAndOrdersWithoutRates() throws Exception {
    orders.pay(order.id()).orElseThrow();
    shop.advanceTime(Duration.ofDays(1));
    orders.refundGoodwill(order.id(), Money.of(30)).orElseThrow();

    assertThat(shop.export(shop.page("reports"), "invoices.csv", "last", "2026-03-01").lines())
        .hasSize(2)
        .endsWith(
            "\"2026-03-01\",%s,\"'=WEB-1\",\"Invoice\",,,,100,\"%1$s-1\"".formatted(order.id()));
    assertThat(ExportedTable.of(shop, "invoices.csv?first=2026-03-02").column("Gross"))
        .containsExactly("-30");
  }

  @Test
  void exportHasEveryDocumentOfSeveralBatches() throws Exception {
    Checkout one = Checkout.by(order.userId()).item(mug, 1);
    List<String> ids = IntStream.range(0, 501).mapToObj(i -> "web-" + i).toList();
    ids.forEach(id -> orders.checkout(one.externalId(id)).orElseThrow());

    assertThat(ExportedTable.of(shop, "invoices.csv").column("External ID"))
        .containsExactlyInAnyOrderElementsOf(ids);
  }
}
