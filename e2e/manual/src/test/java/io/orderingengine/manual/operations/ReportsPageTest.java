package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Charges;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.report.PeriodTaxes;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/operations/reports.md, and checks the page's example history. */
@ExtendWith(OrderingEngineExtension.class)
final class ReportsPageTest {
  private final OrderingEngine engine;
  private final User ada;
  private final Order order;

  ReportsPageTest(TestShop shop) {
    engine = shop.engine();
    ada = shop.user("Ada", 5_000);
    ProductOptionId mug = shop.product("Mug", 4_000, 5).id();
    Checkout cart = Checkout.by(ada.id()).item(mug, 4).fromBalance(Money.of(1_000));
    order = engine.orders().place(cart).orElseThrow();
    engine
        .payments()
        .record(order.id(), PaymentEvent.received("pi_1", order.toPay()))
        .orElseThrow();
    engine.orders().ship(order.id()).orElseThrow();
    List<ReturnedItem> dented = List.of(ReturnedItem.discarded(mug, 1));
    engine
        .orders()
        .withReason("dented")
        .grantRefund(order.id(), NewRefund.empty().items(dented), UUID.randomUUID().toString())
        .orElseThrow();
    engine
        .payments()
        .recordManualRefund(engine.payments().pendingRefunds(order.id()).get(0).id())
        .orElseThrow();
  }

  private static String row(OrderHistoryEntry entry) {
    return String.format(
            Locale.ROOT,
            "| `%s` | %,d | %,d | %,d | %s | %s | %s |\n",
            entry.type(),
            entry.amount().amount(),
            entry.balanceChange().amount(),
            entry.providerChange().amount(),
            entry.units(),
            entry.paymentId(),
            entry.reason())
        .replace("null ", "");
  }

  @Test
  void documentedHistoryAgreesWithActualHistory() throws IOException {
    // tag::history[]
    List<OrderHistoryEntry> history = engine.orders().history(order.id());
    // end::history[]
    assertThat(Files.readString(Path.of("..", "..", "docs", "operations", "reports.md")))
        .contains(
            history.stream()
                .map(ReportsPageTest::row)
                .collect(Collectors.joining("", "---|\n", "\n")));
  }

  @Test
  void accountHasTheOrdersRevenue() {
    // tag::account[]
    OrderAccount account = engine.orders().account(order.id()).orElseThrow();
    Money earned = account.revenue(); // 12,000 for the order above
    // end::account[]
    assertThat(earned).isEqualTo(Money.of(12_000));
  }

  @Test
  void revenueEqualsSalesMinusRefunds() {
    LocalDate first = LocalDate.ofInstant(order.createdAt(), ZoneId.of("Asia/Seoul"));
    // tag::totals[]
    ZoneId seoul = ZoneId.of("Asia/Seoul");
    PeriodTotals month = engine.reports().totals(first, first.plusDays(30), seoul);
    Money revenue = month.total().revenue().total();
    Money byCardOrTransfer = month.days().get(0).totals().sales().provider(); // on the first day
    // end::totals[]
    assertThat(List.of(revenue, byCardOrTransfer))
        .containsExactly(Money.of(12_000), Money.of(15_000));
  }

  @Test
  void journalAddsUpToTheRevenue() {
    ZoneId zone = ZoneId.of("Asia/Seoul");
    YearMonth month = YearMonth.from(order.createdAt().atZone(zone));
    // tag::monthsJournal[]
    List<JournalLine> lines =
        engine.reports().journal(month.atDay(1), month.atEndOfMonth(), zone).toList();
    Money revenue = lines.stream().map(JournalLine::revenue).reduce(Money.ZERO, Money::plus);
    // end::monthsJournal[]
    assertThat(revenue).isEqualTo(Money.of(12_000));
    assertThat(lines)
        .anyMatch(line -> line.toString().contains("heldByOrders=4000, revenue=-4000"));
  }

  @Test
  void taxHasARowPerRate(TestShop shop) {
    ProductOptionId pot = shop.product("Pot", 1_190, 5).id();
    engine
        .orders()
        .checkout(Checkout.by(ada.id()).item(pot, 1).tax(TaxRates.percentIncluded(19)))
        .orElseThrow();
    ZoneId seoul = ZoneId.of("Asia/Seoul");
    LocalDate first = LocalDate.ofInstant(order.createdAt(), seoul);
    List<String> lines = new ArrayList<>();

    // tag::taxes[]
    PeriodTaxes month = engine.reports().taxes(first, first.plusDays(30), seoul);
    for (TaxTotals row : month.total()) { // days() has the rows of each day
      String rate = row.percent() == null ? "no rate" : row.percent() + "%";
      lines.add(rate + ": " + row.gross() + ", including " + row.tax());
    }
    // end::taxes[]

    assertThat(lines).containsExactly("19%: 1190, including 190", "no rate: 12000, including 0");
  }

  @Test
  void productSalesAddUpToTheRevenue() {
    engine.orders().refundGoodwill(order.id(), Money.of(500)).orElseThrow();
    ZoneId seoul = ZoneId.of("Asia/Seoul");
    LocalDate first = LocalDate.ofInstant(order.createdAt(), seoul);
    List<String> lines = new ArrayList<>();
    // tag::productSales[]
    ProductSales month = engine.reports().salesByProduct(first, first.plusDays(30), seoul);
    for (var row : month.products().entrySet()) { // the highest revenue comes first
      String name = engine.catalog().find(row.getKey()).orElseThrow().name();
      SalesFigures figures = row.getValue();
      lines.add(name + ": " + figures.unitsSold() + " sold, revenue " + figures.gross());
    }
    // end::productSales[]
    assertThat(lines).containsExactly("Mug: 4 sold, revenue 12000");
    assertThat(month.unallocated().refunds()).isEqualTo(Money.of(500));
    assertThat(month.total().gross())
        .isEqualTo(engine.reports().totals(first, first, seoul).total().revenue().total());
  }

  @Test
  void balancesAreWhatTheShopOwes() {
    ZoneId seoul = ZoneId.of("Asia/Seoul");
    LocalDate first = LocalDate.ofInstant(order.createdAt(), seoul);
    // tag::balances[]
    PeriodBalances month = engine.reports().balances(first, first.plusDays(30), seoul);
    Money owed = month.total().closing(); // days() has the figures of each day
    // end::balances[]
    assertThat(owed).isEqualTo(Money.of(4_000));
  }

  @Test
  void chargesAreCollectedAndRefunded(TestShop shop) {
    ProductOptionId pot = shop.product("Pot", 1_000, 5).id();
    Checkout taxed = Checkout.by(ada.id()).item(pot, 3).addCharge(pot, Money.of(240));
    Order sold = engine.orders().checkout(taxed).orElseThrow();
    engine
        .orders()
        .grantRefund(
            sold.id(),
            NewRefund.empty().item(ReturnedItem.toStock(pot, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    engine.orders().refundGoodwill(sold.id(), Money.of(100)).orElseThrow();
    ZoneId seoul = ZoneId.of("Asia/Seoul");
    LocalDate first = LocalDate.ofInstant(order.createdAt(), seoul);

    // tag::charges[]
    Map<LocalDate, Charges> days = engine.reports().charges(first, first.plusDays(30), seoul);
    Charges month = days.values().stream().reduce(Charges.ZERO, Charges::plus);
    Money tax = month.remaining(); // collected minus refunded
    // end::charges[]

    assertThat(List.of(tax, month.unallocated())).containsExactly(Money.of(160), Money.of(100));
  }

  @Test
  void orderWithChargebackIsListedForOperator() {
    engine
        .payments()
        .record(order.id(), PaymentEvent.reversed("pi_1", "dp_1", Money.of(100)))
        .orElseThrow();
    // tag::open[]
    OpenWork open = engine.reports().openWork(); // each count stops at 100
    Page<Order> disputed = engine.reports().reversedOrders(PageRequest.oldestFirst(50));
    // end::open[]
    assertThat(disputed.items())
        .hasSize(open.reversedOrders())
        .extracting(Order::id)
        .containsExactly(order.id());
  }

  @Test
  void newestStatementLineHasCurrentBalance() {
    // tag::statement[]
    Page<StatementLine> lines = engine.balances().statement(ada.id(), PageRequest.newestFirst(20));
    Money latest = lines.items().get(0).balanceAfter();
    // end::statement[]
    assertThat(latest).isEqualTo(Money.of(4_000));
  }
}
