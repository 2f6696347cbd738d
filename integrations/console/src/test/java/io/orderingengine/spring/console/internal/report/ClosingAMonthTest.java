package io.orderingengine.spring.console.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ExportedTable;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice of docs/operations/reports.md, with nothing but the exports. */
final class ClosingAMonthTest {
  private static final String APRIL = "?first=2026-04-01&last=2026-04-30";

  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final ProductOptionId mug = shop.mug(1_000);
  private final UserId ada = shop.customer("Ada", 2_000);

  /** The provider's own books. */
  private long atProvider;

  @BeforeEach
  void beginApril() {
    shop.advanceTime(Duration.ofDays(31));
  }

  private Checkout cart(long mugs) {
    return Checkout.by(ada).item(mug, mugs).tax(TaxRates.percentAdded(10));
  }

  private void record(OrderId id, PaymentEvent event) {
    shop.engine.payments().record(id, event).orElseThrow();
    atProvider += event.amount().amount() * (event.type() == PaymentEvent.Type.RECEIVED ? 1 : -1);
  }

  private OrderId buyByCard(long mugs) {
    Order order = orders.place(cart(mugs)).orElseThrow();
    record(order.id(), PaymentEvent.received("pi_1", order.toPay()));
    return order.id();
  }

  private List<ReturnedItem> mugs(long units) {
    return List.of(ReturnedItem.toStock(mug, units));
  }

  private ExportedTable export(String file) throws Exception {
    return ExportedTable.of(shop, file + APRIL);
  }

  private void tradeInApril() {
    record(
        shop.engine.balances().placeTopUp(ada, Money.of(5_000), "top-up").orElseThrow().id(),
        PaymentEvent.received("pi_0", Money.of(5_000)));
    shop.advanceTime(Duration.ofMinutes(1));
    shop.engine.balances().withReason("=Gift").topUp(ada, Money.of(300)).orElseThrow();
    OrderId byCard = buyByCard(10);
    orders.checkout(cart(4)).orElseThrow();
    shop.advanceTime(Duration.ofDays(29));
    orders
        .grantRefund(byCard, NewRefund.empty().items(mugs(3)), UUID.randomUUID().toString())
        .orElseThrow();
    orders.place(cart(1).fromBalance(Money.of(500))).orElseThrow();
  }

  @Test
  void manualShowsTheJournalAndItsSums() throws Exception {
    tradeInApril();

    ExportedTable journal = export("journal.csv");
    List<String> columns =
        List.of(
            "Providers",
            "Top-ups and withdrawals without a provider",
            "Customer balances",
            "Held by orders",
            "Revenue",
            "Tax in revenue");
    NumberFormat format = NumberFormat.getInstance(Locale.US);
    StringBuilder table = new StringBuilder();
    for (int row = 0; row < journal.column("Type").size(); row++) {
      table.append("| ").append(journal.column("Type").get(row));
      for (String column : columns) {
        table.append(" | ").append(format.format(Long.parseLong(journal.column(column).get(row))));
      }
      table.append(" |\n");
    }
    table.append("| **April**");
    columns.forEach(column -> table.append(" | ").append(format.format(journal.sum(column))));

    assertThat(Files.readString(Path.of("../../docs/operations/reports.md"))).contains(table);
  }

  @Test
  void columnsMatchTheProviderTheReportsAndWhatIsOwed() throws Exception {
    tradeInApril();

    ExportedTable journal = export("journal.csv");

    assertThat(journal.sum("Providers"))
        .isEqualTo(atProvider)
        .isEqualTo(export("payments.csv").sum("Amount"));
    assertThat(2_000 + journal.sum("Customer balances"))
        .isEqualTo(shop.engine.balances().find(ada).orElseThrow().amount().amount());
    assertThat(journal.sum("Held by orders")).isEqualTo(3_300 + 500);
    assertThat(journal.sum("Revenue")).isEqualTo(export("reports.csv").sum("Revenue"));
    assertThat(journal.sum("Tax in revenue"))
        .isEqualTo(export("taxes.csv").sum("Tax"))
        .isEqualTo(export("orders.csv").sum("Tax in revenue"));
    assertThat(journal.column("Reason")).contains("'=Gift");
    shop.advanceTime(Duration.ofDays(1));
    assertThat(shop.engine.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders()).isOne();
    assertThat(export("journal.csv")).isEqualTo(journal);
  }

  private OrderId shipUnpaid(Checkout cart) {
    OrderId id = orders.place(cart).orElseThrow().id();
    orders.acceptUnpaid(id).orElseThrow();
    orders.ship(id).orElseThrow();
    return id;
  }

  @Test
  void invoiceHasItsTaxOnTheDayOfItsShipment() throws Exception {
    OrderId returned = shipUnpaid(cart(3));
    OrderId invoice = shipUnpaid(cart(10).tax(TaxRates.percentAdded(19)));
    record(invoice, PaymentEvent.received("half", Money.of(5_950)));
    orders.place(cart(7)).orElseThrow();
    OrderId cancelled = buyByCard(1);
    shop.advanceTime(Duration.ofDays(30));
    record(invoice, PaymentEvent.received("rest", Money.of(5_950)));
    orders
        .grantRefund(returned, NewRefund.empty().items(mugs(1)), UUID.randomUUID().toString())
        .orElseThrow();
    orders.returnUnpaid(returned).orElseThrow();
    orders.cancel(cancelled).orElseThrow();

    assertThat(export("taxes.csv").sum("Tax")).as("only the paid order").isEqualTo(100);
    assertThat(shop.text("reports")).contains("Export invoices");
    assertThat(ExportedTable.of(shop, "invoices.csv?first=2026-04-01").lines().stream().skip(1))
        .map(row -> row.get(0) + " " + String.join(" ", row.subList(3, 8)))
        .containsExactlyInAnyOrder(
            "2026-04-01 Invoice 19 10000 1900 11900",
            "2026-04-01 Invoice 10 1000 100 1100",
            "2026-05-01 Cancellation 10 -1000 -100 -1100",
            "2026-04-01 Invoice 10 3000 300 3300",
            "2026-05-01 Credit note 10 -1000 -100 -1100",
            "2026-05-01 Cancellation 10 -2000 -200 -2200");
  }

  @Test
  void voidedShipmentLeavesItsInvoiceInTheClosedMonth() throws Exception {
    OrderId id = shipUnpaid(cart(2));
    shop.advanceTime(Duration.ofDays(30));

    orders.voidShipment(id, orders.details(id).orElseThrow().shipments().get(0).id()).orElseThrow();
    orders.cancel(id).orElseThrow();

    ExportedTable file = ExportedTable.of(shop, "invoices.csv?first=2026-04-01");
    assertThat(file.lines().stream().skip(1))
        .map(row -> row.get(0) + " " + row.get(6))
        .containsExactly("2026-04-01 200", "2026-05-01 -200");
  }

  @Test
  void reportsPageLeadsToLastMonthAndNamesEachExport() throws Exception {
    Checkout cart = Checkout.by(ada).item(mug, 1).tax(TaxRates.percentIncluded(10));
    orders.refundGoodwill(orders.checkout(cart).orElseThrow().id(), Money.of(50)).orElseThrow();

    assertThat(shop.page("reports"))
        .contains("reports?first=2026-03-01&amp;last=2026-03-31\">Last month");
    assertThat(shop.text("reports"))
        .contains(
            "Export totals", "Export journal", "Export payments", "Export tax", "|Tax rate|Tax|")
        .doesNotContain("Export CSV", "Charges collected");
  }

  @ParameterizedTest
  @CsvSource({"cancelled, 0", "kept, 300", "partly returned, 200"})
  void chargebackLeavesTaxOnlyOnGoodsThatWereKept(String goods, long owed) throws Exception {
    OrderId id = buyByCard(3);
    if (!goods.equals("cancelled")) {
      orders.ship(id).orElseThrow();
    }
    record(id, PaymentEvent.reversed("pi_1", "dp_1", Money.of(3_300)));
    if (goods.equals("cancelled")) {
      orders.cancel(id).orElseThrow();
    } else if (goods.equals("partly returned")) {
      orders
          .grantRefund(id, NewRefund.empty().items(mugs(1)), UUID.randomUUID().toString())
          .orElseThrow();
    }

    ExportedTable report = export("taxes.csv");
    assertThat(report.sum("Tax")).isZero();
    assertThat(report.sum("Tax in losses")).isEqualTo(300);
    assertThat(taxOnKeptGoods()).isEqualTo(owed);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void dashboardRefundLowersTheTaxOnKeptGoodsOnceItHasACreditNote(boolean isReturn)
      throws Exception {
    OrderId id = buyByCard(3);
    orders.ship(id).orElseThrow();
    record(id, PaymentEvent.refunded("pi_1", "dashboard", Money.of(1_100)));
    record(id, PaymentEvent.reversed("pi_1", "dp_1", Money.of(2_200)));
    assertThat(taxOnKeptGoods()).isEqualTo(300);

    (isReturn
            ? orders.grantRefund(id, NewRefund.empty().items(mugs(1)), UUID.randomUUID().toString())
            : orders.refundGoodwill(id, Money.of(1_100)))
        .orElseThrow();

    assertThat(taxOnKeptGoods()).isEqualTo(200);
    assertThat(shop.engine.payments().pendingRefunds(id)).isEmpty();
  }

  private long taxOnKeptGoods() throws Exception {
    ExportedTable order = export("orders.csv");
    return order.sum("Tax") - order.sum("Tax in credit notes") - order.sum("Tax in revenue");
  }

  @Test
  void ordersThatEndedUnpaidHaveNoTax() throws Exception {
    record(buyByCard(3), PaymentEvent.refunded("pi_1", "dashboard", Money.of(1_100)));
    orders.cancel(orders.place(cart(1)).orElseThrow().id()).orElseThrow();
    orders.place(cart(2).replacing(orders.place(cart(1)).orElseThrow().id())).orElseThrow();
    OrderId invoice = orders.place(cart(2)).orElseThrow().id();
    orders.acceptUnpaid(invoice).orElseThrow();
    orders.ship(invoice).orElseThrow();
    orders
        .grantRefund(invoice, NewRefund.empty().items(mugs(1)), UUID.randomUUID().toString())
        .orElseThrow();
    orders.returnUnpaid(invoice).orElseThrow();
    shop.advanceTime(Duration.ofDays(1));
    shop.engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();

    ExportedTable file = export("orders.csv");
    assertThat(file.column("Tax")).containsExactlyInAnyOrder("300", "0", "0", "0", "0");
    assertThat(file.sum("Tax in credit notes")).isZero();
    assertThat(file.sum("Tax in revenue")).isEqualTo(200).isEqualTo(export("taxes.csv").sum("Tax"));
  }

  @Test
  void everyPaymentHasItsReferenceAndDate() throws Exception {
    OrderId id = orders.place(cart(1)).orElseThrow().id();
    orders.acceptUnpaid(id).orElseThrow();
    record(id, PaymentEvent.received("first", Money.of(400)));
    assertThat(export("orders.csv").lines().get(1)).endsWith("", "");

    shop.advanceTime(Duration.ofDays(1));
    record(id, PaymentEvent.received("rest", Money.of(700)));
    shop.advanceTime(Duration.ofDays(1));
    record(id, PaymentEvent.received("twice", Money.of(700)));
    record(id, PaymentEvent.refunded("twice", "re_1", Money.of(700)));

    assertThat(export("orders.csv").lines().get(1)).endsWith("2026-04-02 21:00:00", "rest", "");
    assertThat(export("payments.csv").lines().stream().skip(1))
        .map(row -> String.join("|", row).replace("|" + id + "||", "|"))
        .containsExactly(
            "2026-04-01 21:00:00|Payment received|first||400",
            "2026-04-02 21:00:00|Payment received|rest||700",
            "2026-04-03 21:00:00|Payment received|twice||700",
            "2026-04-03 21:00:00|Refunded by provider|twice|re_1|-700");
  }

  @Test
  void eventsOfAnOldOrderCountInTheirOwnMonth() throws Exception {
    OrderId id = buyByCard(3);
    record(id, PaymentEvent.refunded("pi_1", "re_1", Money.of(100)));
    record(id, PaymentEvent.reversed("pi_1", "dp_1", Money.of(2_000)));
    ExportedTable april = export("payments.csv");
    shop.advanceTime(Duration.ofDays(30));
    record(id, PaymentEvent.refundFailed("pi_1", "re_1", Money.of(100)));
    record(id, PaymentEvent.reinstated("pi_1", "dp_1", Money.of(1_500)));
    shop.engine.balances().topUp(ada, Money.of(1_100 * 500)).orElseThrow();
    for (int newer = 0; newer < 500; newer++) {
      orders.checkout(cart(1)).orElseThrow(); // a whole batch without events
    }

    assertThat(april.column("Amount")).containsExactlyInAnyOrder("3300", "-100", "-2000");
    assertThat(export("payments.csv")).isEqualTo(april);
    assertThat(ExportedTable.of(shop, "payments.csv?first=2026-05-01").column("Amount"))
        .containsExactlyInAnyOrder("100", "1500");
  }

  @Test
  void raisedTotalLeavesTheEarlierMonthAndAManualRefundHasItsOwnType() throws Exception {
    Payments payments = shop.engine.payments();
    OrderId id = shipUnpaid(cart(1));
    record(id, PaymentEvent.received("p", Money.of(400)));
    shop.advanceTime(Duration.ofDays(30));
    record(id, PaymentEvent.received("p", Money.of(1_100)));
    orders.refundGoodwill(id, Money.of(50)).orElseThrow();
    payments.recordManualRefund(payments.pendingRefunds(id).get(0).id()).orElseThrow();

    ExportedTable may = ExportedTable.of(shop, "payments.csv?first=2026-05-01");

    assertThat(export("payments.csv").column("Amount")).containsExactly("400");
    assertThat(may.column("Type")).containsExactly("Payment received", "Refunded manually");
    assertThat(may.column("Amount")).containsExactly("700", "-50");
  }
}
