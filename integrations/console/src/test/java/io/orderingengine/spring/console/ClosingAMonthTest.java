package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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
    shop.engine.balances().topUp(ada, Money.of(5_000)).orElseThrow();
    atProvider += 5_000;
    OrderId byCard = buyByCard(10);
    OrderId byBalance = orders.checkout(cart(4)).orElseThrow().id();
    shop.advanceTime(Duration.ofDays(10));
    orders.asStoreCredit().refundItems(byCard, mugs(2)).orElseThrow();
    orders.refundItems(byBalance, mugs(1)).orElseThrow();
    shop.engine.balances().withdraw(ada, Money.of(800)).orElseThrow();
    atProvider -= 800;
    shop.advanceTime(Duration.ofDays(19));
    orders.refundItems(byCard, mugs(3)).orElseThrow();
    orders.place(cart(1).fromBalance(Money.of(500))).orElseThrow();
  }

  private static void assertDocumented(String text, Object... amounts) throws IOException {
    assertThat(Files.readString(Path.of("../../docs/operations/reports.md")))
        .contains(new MessageFormat(text, Locale.US).format(amounts));
  }

  @Test
  void payoutsMatchTheProvidersBooks() throws Exception {
    tradeInApril();
    ExportedTable days = export("reports.csv");
    long payments = export("payments.csv").sum("Amount");
    long topUps = days.sum("Top-ups");
    long withdrawals = days.sum("Withdrawals");

    assertThat(payments + topUps - withdrawals).isEqualTo(atProvider);
    assertDocumented("{0} + {1} − {2} = {3}", payments, topUps, withdrawals, atProvider);
  }

  @Test
  void taxIsThatOfTheEightMugsThatWereKept() throws Exception {
    tradeInApril();
    ExportedTable tax = export("taxes.csv");

    assertThat(tax.sum("Tax"))
        .isEqualTo(800)
        .isEqualTo(export("orders.csv").sum("Tax in net sales"));
    assertDocumented(
        "{0} on sales − {1} on refunds = {2}",
        tax.sum("Tax in sales"), tax.sum("Tax in refunds"), tax.sum("Tax"));
  }

  @Test
  void allMoneyIsRevenueOrOwed() throws Exception {
    tradeInApril();
    ExportedTable days = export("reports.csv");
    long opening = Long.parseLong(days.column("Opening balances").get(0));
    long closing = Long.parseLong(days.column("Closing balances").get(29));
    long credit = days.sum("Net store credit");
    long returned = days.sum("Returned by orders");
    long spent = days.sum("Spent on orders");
    long sales = days.sum("Net sales");
    long payments = export("payments.csv").sum("Amount");

    assertThat(closing).isEqualTo(shop.engine.balances().find(ada).orElseThrow().amount().amount());
    assertDocumented(
        "{0} at the start + {1} of top-ups + {2} of credit + {3} returned − {4} spent − {5} withdrawn = {6}",
        opening, days.sum("Top-ups"), credit, returned, spent, days.sum("Withdrawals"), closing);
    assertThat(payments + spent - returned - credit - sales).isEqualTo(3_300 + 500);
    assertDocumented(
        "{0} + {1} − {2} − {3} − {4} = 3,800", payments, spent, returned, credit, sales);

    shop.advanceTime(Duration.ofDays(1));
    assertThat(shop.engine.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders()).isOne();
    assertThat(export("reports.csv")).isEqualTo(days);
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
      orders.refundItems(id, mugs(1)).orElseThrow();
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

    (isReturn ? orders.refundItems(id, mugs(1)) : orders.refund(id, Money.of(1_100))).orElseThrow();

    assertThat(taxOnKeptGoods()).isEqualTo(200);
    assertThat(shop.engine.payments().pendingRefunds(id)).isEmpty();
  }

  private long taxOnKeptGoods() throws Exception {
    ExportedTable order = export("orders.csv");
    return order.sum("Tax") - order.sum("Tax in credit notes") - order.sum("Tax in net sales");
  }

  @Test
  void ordersThatEndedUnpaidHaveNoTax() throws Exception {
    record(buyByCard(3), PaymentEvent.refunded("pi_1", "dashboard", Money.of(1_100)));
    orders.cancel(orders.place(cart(1)).orElseThrow().id()).orElseThrow();
    orders.place(cart(2).replacing(orders.place(cart(1)).orElseThrow().id())).orElseThrow();
    OrderId invoice = orders.place(cart(2)).orElseThrow().id();
    orders.acceptUnpaid(invoice).orElseThrow();
    orders.ship(invoice).orElseThrow();
    orders.refundItems(invoice, mugs(1)).orElseThrow();
    orders.returnUnpaid(invoice).orElseThrow();
    shop.advanceTime(Duration.ofDays(1));
    shop.engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();

    ExportedTable file = export("orders.csv");
    assertThat(file.column("Tax")).containsExactlyInAnyOrder("300", "0", "0", "0", "0");
    assertThat(file.sum("Tax in credit notes")).isZero();
    assertThat(file.sum("Tax in net sales"))
        .isEqualTo(200)
        .isEqualTo(export("taxes.csv").sum("Tax"));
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

    assertThat(export("orders.csv").lines().get(1)).endsWith("2026-04-02 21:00:00", "rest");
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
  void raisedTotalRepeatsItsReferenceAndAManualRefundHasItsOwnType() throws Exception {
    Payments payments = shop.engine.payments();
    OrderId id = orders.place(cart(1)).orElseThrow().id();
    orders.acceptUnpaid(id).orElseThrow();
    record(id, PaymentEvent.received("p", Money.of(400)));
    ExportedTable april = export("payments.csv");
    shop.advanceTime(Duration.ofDays(30));
    record(id, PaymentEvent.received("p", Money.of(1_100)));
    orders.refund(id, Money.of(50)).orElseThrow();
    payments.recordManualRefund(payments.pendingRefunds(id).get(0).id()).orElseThrow();

    ExportedTable may = ExportedTable.of(shop, "payments.csv?first=2026-05-01");
    assertThat(may.column("Type")).containsExactly("Payment received", "Refunded manually");
    assertThat(may.column("Payment reference"))
        .hasSameElementsAs(april.column("Payment reference"));
    assertThat(may.sum("Amount") - april.sum("Amount")).isEqualTo(700 - 50);
  }
}
