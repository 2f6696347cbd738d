package io.orderingengine.spring.console.internal.report;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ExportedTable;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the sales by product on the reports page, and their export. */
final class ProductSalesPageTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final Checkout cart = Checkout.by(shop.customer("Ada", 100_000));

  private void sell(String name, long price) {
    NewProduct product = NewProduct.named(name, Money.of(price), 9);
    ProductOptionId option = shop.engine.catalog().add(product).orElseThrow().onlyOption().id();
    orders.checkout(cart.item(option, 1)).orElseThrow();
  }

  @Test
  void exportAddsUpToTheTotalsAndTheTax() throws Exception {
    List<ProductOptionId> sizes = shop.shirt(1_000);
    Checkout shirts = cart.item(sizes.get(0), 3).item(sizes.get(1), 1).addFee(Money.of(500));
    OrderId id = shop.payByCard(shirts.tax(TaxRates.percentAdded(10)), "pi").id();
    orders
        .grantRefund(
            id,
            NewRefund.empty().item(ReturnedItem.toStock(sizes.get(0), 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    orders.refundGoodwill(id, Money.of(110)).orElseThrow();
    shop.sendRefunds(request -> "re_" + request.key()).orElseThrow();
    shop.engine
        .payments()
        .record(id, PaymentEvent.reversed("pi", "dp", Money.of(220)))
        .orElseThrow();

    ExportedTable file = ExportedTable.of(shop, "product-sales.csv");
    ExportedTable totals = ExportedTable.of(shop, "reports.csv");

    assertThat(file.lines().stream().skip(1))
        .map(row -> row.get(0))
        .containsExactly("Item", "Item", "Fees", "Not allocated to items");
    assertThat(file.column("Option")).containsExactly("S", "M", "", "");
    assertThat(file.column("Units returned")).containsExactly("1", "0", "0", "0");
    assertThat(file.column("Revenue")).containsExactly("2200", "1100", "550", "-330");
    for (String column : List.of("Sales", "Refunds", "Revenue")) {
      assertThat(file.sum(column)).as(column).isEqualTo(totals.sum(column));
    }
    assertThat(file.sum("Tax in revenue"))
        .isEqualTo(ExportedTable.of(shop, "taxes.csv").sum("Tax"));
    assertThat(shop.text("reports")).contains("|Shirt| · |Options|3,300|4|1|4,400|1,100|0|300|");
  }

  @Test
  void pageShowsTheTenBestAndSumsTheOthers() throws Exception {
    IntStream.rangeClosed(1, 12).forEach(i -> sell("Product " + i, i * 10L));

    String page = shop.page("reports");

    assertThat(textOf(page))
        .containsSubsequence("|Product 12|120|1|", "|Product 3|30|1|", "|Other products|30|2|")
        .contains("|All|780|12|")
        .doesNotContain("|Product 2|", "Tax in revenue");
    assertThat(page).contains("width=\"100%\"", "width=\"25%\"");
    assertThat(shop.export(page, "product-sales.csv").lines()).hasSize(1 + 12 + 2);
    assertThat(shop.page("reports?last=2026-02-28")).doesNotContain("Sales by product");
  }

  @Test
  void namesStayText() throws Exception {
    sell("=1+1<script>", 10);

    assertThat(shop.page("reports")).contains("=1+1&lt;script&gt;").doesNotContain("1<script>");
    assertThat(shop.page("product-sales.csv")).contains("\"'=1+1<script>\"");
  }

  @Test
  void monthOfOnlyReturnsHasNoBar() throws Exception {
    OrderId id = orders.checkout(cart.item(shop.mug(50), 1)).orElseThrow().id();
    shop.advanceTime(Duration.ofDays(40));
    orders.cancel(id).orElseThrow();

    assertThat(shop.text("reports")).contains("|Mug|-50|0|1|0|50|");
    assertThat(shop.page("reports")).doesNotContain("class=\"ranking\"");
  }
}
