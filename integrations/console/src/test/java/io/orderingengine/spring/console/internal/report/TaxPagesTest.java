package io.orderingengine.spring.console.internal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class TaxPagesTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final Checkout empty = Checkout.by(shop.customer("Ada", 0));
  private final ProductOptionId mug = shop.mug(1_000);
  private final List<ProductOptionId> sizes = shop.shirt(2_000);
  private final Checkout twoRates =
      empty
          .item(sizes.get(0), 1)
          .item(mug, 2)
          .addFee(Money.of(500))
          .tax(TaxRates.percentAdded(19).percentFor(mug, 7));

  /** Returns the text of an order's page, without the times. */
  private String text(Order order) throws Exception {
    return ConsoleFixture.textOf(
        shop.orderPage(order.id()).replaceAll(" <small><time.*?</time>", ""));
  }

  private void returnOne(Order order, ProductOptionId option) {
    orders
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(option, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
  }

  @Test
  void addedTaxIsOneLineOfTheReceipt() throws Exception {
    Order order = shop.payByCard(twoRates, "card");
    returnOne(order, mug);
    orders.cancel(order.id()).orElseThrow();

    assertThat(text(order))
        .contains(
            "1,000 each · excluding 7% tax",
            "2,000 each · excluding 19% tax",
            "|Goods|4,000|Fees|excluding 19% tax|500|Tax|615|Total|5,115|",
            "|Order|7%|2,000|140|2,140|19%|2,500|475|2,975|All|4,500|615|5,115|"
                + "Refund|7%|-1,000|-70|-1,070|"
                + "Cancelled|7%|-1,000|-70|-1,070|19%|-2,500|-475|-2,975|All|-3,500|-545|-4,045|");
  }

  @Test
  void includedTaxIsNotAddedAgain() throws Exception {
    Order order = shop.payByCard(twoRates.tax(TaxRates.percentIncluded(25)), "card");

    assertThat(text(order))
        .contains(
            "|Goods|4,000|Fees|including 25% tax|500|Total|4,500|", "|Order|25%|3,600|900|4,500|");
    shop.language = "ko";
    assertThat(text(order)).contains("세금 25% 포함", "|세율|공급가액|세액|합계 금액|주문|25%|3,600|900|4,500|");
  }

  @Test
  void reductionsOfAnInvoiceAreNotCalledRefunds() throws Exception {
    Order order = orders.place(empty.item(mug, 2).tax(TaxRates.percentAdded(19))).orElseThrow();
    orders.acceptUnpaid(order.id()).orElseThrow();
    returnOne(order, mug);
    orders.waive(order.id(), Money.of(119), "waiver").orElseThrow();

    assertThat(text(order))
        .contains(
            "|Goods|2,000|Tax|380|Total|2,380|",
            "|Returned before payment|19%|-1,000|-190|-1,190|Waived|19%|-100|-19|-119|");
  }

  @Test
  void reportAndExportHaveARowPerRate() throws Exception {
    Order order = shop.payByCard(twoRates, "card");
    Checkout plain = empty.item(mug, 8);
    shop.payByCard(plain, "plain");
    shop.advanceTime(Duration.ofHours(4)); // the next day in Seoul, but not in UTC
    returnOne(order, mug);
    Order lost = shop.payByCard(plain.tax(TaxRates.percentAdded(new BigDecimal("8.875"))), "lost");
    shop.engine
        .payments()
        .record(lost.id(), PaymentEvent.reversed("lost", "dispute", Money.of(871)))
        .orElseThrow();

    String page = shop.page("reports?first=2026-03-01");
    assertThat(ConsoleFixture.textOf(page))
        .contains(
            "|Revenue incl. tax|19,884|",
            "|7%|70|2,140|140|1,070|70|0|0|1,000|1,070|"
                + "8.875%|639|8,710|710|0|0|871|71|7,200|7,839|"
                + "19%|475|2,975|475|0|0|0|0|2,500|2,975|"
                + "No rate|8,000|0|0|8,000|");
    assertThat(shop.export(page, "taxes.csv", "first", "2026-03-02")).doesNotContain("2026-03-01");
    assertThat(shop.export(page, "taxes.csv").substring(1).replace("\"", "").lines())
        .containsExactly(
            "Date (Asia/Seoul),Tax rate (%),Sales,Tax in sales,Refunds,Tax in refunds,Losses,Tax in losses,Net,Tax,Gross",
            "2026-03-01,7,2140,140,0,0,0,0,2000,140,2140",
            "2026-03-01,19,2975,475,0,0,0,0,2500,475,2975",
            "2026-03-01,,8000,,0,,0,,,,8000",
            "2026-03-02,7,0,0,1070,70,0,0,-1000,-70,-1070",
            "2026-03-02,8.875,8710,710,0,0,871,71,7200,639,7839");
    assertThat(shop.send(get("/ordering-engine/taxes.csv?last=x")).getStatus()).isEqualTo(400);
  }

  @Test
  void shopWithoutRatesSeesNoTax() throws Exception {
    Order order = shop.payByCard(empty.item(mug, 1).addCharge(mug, Money.of(190)), "card");

    assertThat(text(order))
        .contains("|Goods|1,000|Charges|190|Total|1,190|")
        .doesNotContainIgnoringCase("tax");
    assertThat(shop.page("reports")).contains("1,190").doesNotContain("Tax", "taxes.csv");
  }
}
