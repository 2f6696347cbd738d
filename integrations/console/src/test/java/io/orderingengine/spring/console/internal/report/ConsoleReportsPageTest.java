package io.orderingengine.spring.console.internal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConsoleReportsPageTest {
  private static final String PERIOD = "?first=2026-03-01&last=2026-03-03";

  private final ConsoleFixture shop = ConsoleFixture.inDollars(InMemoryStore.create());

  /**
   * Creates one sale on March 1 and one on March 2, Seoul time. In UTC, both sales fall on the same
   * day. Adds a refund and a chargeback on March 3.
   */
  ConsoleReportsPageTest() {
    Checkout cart = Checkout.by(shop.customer("Ada", 100_000)).item(shop.mug(3_800), 1);
    Order card = shop.payByCard(cart.addFee(Money.of(200)), "ch_1");
    shop.advanceTime(Duration.ofHours(4));
    Order points = shop.engine.orders().checkout(cart).orElseThrow();
    shop.advanceTime(Duration.ofDays(1));
    shop.engine.orders().refundGoodwill(points.id(), Money.of(1_000)).orElseThrow();
    shop.engine
        .payments()
        .record(card.id(), PaymentEvent.reversed("ch_1", "dp_1", Money.of(500)))
        .orElseThrow();
  }

  @Test
  void reportContainsTablesAndChart() throws Exception {
    String page = shop.page("reports" + PERIOD);
    assertThat(ConsoleFixture.textOf(page))
        .contains(
            "|Sales|$78.00|Paid orders|2|Refunds|$10.00|Chargebacks and corrections|$5.00|Recovered|$0.00|Revenue incl. tax|$63.00|",
            "|Balance|Cards and transfers|Sales|$38.00|$40.00|",
            "|Chargebacks and corrections|$0.00|$5.00|Recovered|$0.00|$0.00|Revenue incl. tax|$28.00|$35.00|",
            "|All|2|$78.00|$0.00|$2.00|$10.00|$5.00|$0.00|$63.00|$0.00|2026-03-03|0|",
            "|2026-03-02|1|$38.00|",
            "Asia/Seoul");
    assertThat(page)
        .contains(
            "height=\"100\"><title>2026-03-01: $40.00",
            "height=\"95\"><title>2026-03-02: $38.00",
            "height=\"0\"><title>2026-03-03");
  }

  @Test
  void balancesAreShownUnlessAllAreZero() throws Exception {
    assertThat(shop.text("reports?first=2026-03-02"))
        .contains(
            "|Customer balances|Opening balances|$1,000.00|Top-ups|$0.00|Store credit less withdrawn credit|$0.00|",
            "|Returned by orders|$10.00|Spent on orders|$38.00|Withdrawals|$0.00|Closing balances|$972.00|");
    assertThat(shop.text("reports?last=2026-02-28")).doesNotContain("balances");
    shop.language = "ko";
    assertThat(shop.text("reports")).contains("|기말 잔액|US$972.00|");
  }

  @Test
  void overflowOfBalancesLeavesTheOtherFigures() throws Exception {
    shop.customer("House account", Long.MAX_VALUE);

    assertThat(shop.text("reports"))
        .contains("|Revenue incl. tax|$63.00|", "balances could not be loaded");
    assertThat(shop.page("reports.csv")).endsWith(",15.00,,,,,,,\r\n");
  }

  @Test
  void defaultPeriodIsTheLast30Days() throws Exception {
    assertThat(shop.page("reports")).contains("value=\"2026-02-02\"", "value=\"2026-03-03\"");
  }

  @Test
  void csvExportHasOneRowPerDay() throws Exception {
    assertThat(shop.page("reports.csv" + PERIOD).replace("\"", "").lines())
        .containsExactly(
            (char) 0xFEFF
                + "Date (Asia/Seoul),Paid orders,Sales,Sales (Balance),Sales (Cards and transfers),Discounts,Fees,"
                + "Refunds,Refunds (Balance),Refunds (Cards and transfers),Chargebacks and corrections,"
                + "Recovered,Recovered (Balance),Recovered (Cards and transfers),"
                + "Revenue,Revenue (Balance),Revenue (Cards and transfers),Waived,"
                + "Charges collected,Charges refunded,Not allocated to items,"
                + "Opening balances,Top-ups,Store credit less withdrawn credit,Returned by orders,Spent on orders,"
                + "Withdrawals,Closing balances",
            "2026-03-01,1,40.00,0.00,40.00,0.00,2.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00,40.00,0.00,40.00,0.00,0.00,0.00,0.00,0.00,1000.00,0.00,0.00,0.00,0.00,1000.00",
            "2026-03-02,1,38.00,38.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00,38.00,38.00,0.00,0.00,0.00,0.00,0.00,1000.00,0.00,0.00,0.00,38.00,0.00,962.00",
            "2026-03-03,0,0.00,0.00,0.00,0.00,0.00,10.00,10.00,0.00,5.00,0.00,0.00,0.00,-15.00,-10.00,-5.00,0.00,0.00,0.00,15.00,962.00,0.00,0.00,10.00,0.00,0.00,972.00");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "first=2026-03-04",
        "first=2025-03-02",
        "first=2026-02-30",
        "last=-999999999-01-01",
        "last=x"
      })
  void invalidPeriodIsRejected(String query) throws Exception {
    assertThat(shop.text("reports?" + query))
        .contains("Choose a period of 1 to 366 days")
        .doesNotContain("$");
    assertThat(shop.send(get("/ordering-engine/reports.csv?" + query)).getStatus()).isEqualTo(400);
  }

  @Test
  void periodOf366DaysIsAccepted() throws Exception {
    assertThat(shop.page("reports.csv?first=2025-03-03").lines()).hasSize(1 + 366);
  }

  @Test
  void chargesHaveTheirOwnColumns() throws Exception {
    ProductOptionId cup = shop.mug(1_000);
    Order order =
        shop.payByCard(
            Checkout.by(shop.customer("Bo", 0)).item(cup, 2).addCharge(cup, Money.of(400)), "ch_2");
    shop.engine
        .orders()
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(cup, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(shop.text("reports" + PERIOD))
        .contains("|$4.00|$2.00|2026-03-03|", "|$4.00|$2.00|2026-03-02|");
    assertThat(shop.page("reports.csv" + PERIOD)).contains(",4.00,2.00,15.00,962.00,");
    assertThat(shop.page("orders.csv")).contains(",\"1 × Mug\",4.00,2.00,0.00,,,,");
  }
}
