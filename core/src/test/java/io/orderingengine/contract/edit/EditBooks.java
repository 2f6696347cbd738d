package io.orderingengine.contract.edit;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.edit.EditModel.Item;
import io.orderingengine.contract.support.JournalInvariants;
import io.orderingengine.order.Edit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.Reports;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Compares an {@link EditedOrder}'s engine with its model, and remembers the closed days. */
final class EditBooks {
  private static final PageRequest PAGE = PageRequest.oldestFirst(9);

  private final EditedOrder shop;
  private final Map<LocalDate, List<Object>> closedDays = new LinkedHashMap<>();

  EditBooks(EditedOrder shop) {
    this.shop = shop;
  }

  void closeDay() {
    compareReports();
    closedDays.put(shop.today(), reportsOf(shop.today()));
  }

  private List<Object> reportsOf(LocalDate day) {
    Reports reports = shop.engine.reports();
    return List.of(
        reports.totals(day, day, UTC),
        reports.taxes(day, day, UTC),
        reports.charges(day, day, UTC),
        reports.salesByProduct(day, day, UTC),
        reports.invoices(day, day, UTC).toList(),
        reports.journal(day, day, UTC).toList());
  }

  void compare() {
    compareOrder();
    compareMoney();
    compareReports();
    closedDays.forEach(
        (day, closed) -> assertThat(reportsOf(day)).as("closed day %s", day).isEqualTo(closed));
  }

  private void compareOrder() {
    EditModel model = shop.model;
    Orders orders = shop.engine.orders();
    OrderDetails details = orders.details(shop.id).orElseThrow();
    Order order = details.order();
    assertThat(order.state()).isEqualTo(model.state());
    assertThat(order.toPay().amount()).as("due").isEqualTo(model.due());
    assertThat(order.hasPendingEdit()).isEqualTo(model.pending != null);
    assertThat(details.edits())
        .filteredOn(edit -> edit.state() == Edit.State.PENDING)
        .hasSize(model.pending == null ? 0 : 1);
    assertThat(orders.page(OrderQuery.all().inState(model.state()), PAGE).items())
        .containsExactly(order);
    assertThat(orders.readyToShip(OrderQuery.all(), PAGE).items())
        .hasSize(model.state() == OrderState.AWAITING_SHIPMENT ? 1 : 0);
    shop.options.forEach(
        (item, option) -> {
          assertThat(
                  details.lines().stream()
                      .filter(line -> line.optionId().equals(option))
                      .mapToLong(OrderLine::remainingQuantity)
                      .sum())
              .as("units of %s", item)
              .isEqualTo(model.count(item));
          assertThat(shop.engine.catalog().findOption(option).orElseThrow().stock())
              .as("stock of %s", item)
              .isEqualTo(EditedOrder.STOCK - model.taken(item));
        });
    assertThat(orders.history(shop.id))
        .extracting(OrderHistoryEntry::type)
        .doesNotContain(OrderHistoryType.UNEXPLAINED);
  }

  private void compareMoney() {
    Map<String, Long> cards = new HashMap<>(shop.cards);
    shop.engine
        .payments()
        .pendingRefunds(shop.id)
        .forEach(refund -> cards.merge(refund.paymentId(), -refund.amount().amount(), Long::sum));
    long spent =
        EditedOrder.BALANCE
            - shop.engine.balances().find(shop.user).orElseThrow().amount().amount();
    assertThat(cards.values()).as("what each card has paid").allMatch(paid -> paid >= 0);
    assertThat(spent).as("what the balance has paid").isNotNegative();
    assertThat(spent + cards.values().stream().mapToLong(Long::longValue).sum())
        .as("the shop's money")
        .isEqualTo(shop.model.held());
  }

  /** Every day's figures are right, because each day closes with the right sums so far. */
  private void compareReports() {
    EditModel model = shop.model;
    Reports reports = shop.engine.reports();
    LocalDate first = EditedOrder.FIRST_DAY;
    LocalDate last = shop.today();
    long revenue = model.revenue();
    long tax = shop.start.taxIn(revenue);
    Totals totals = reports.totals(first, last, UTC).total();
    assertThat(totals.orders()).as("orders").isEqualTo(model.isPaid ? 1 : 0);
    assertThat(totals.revenue().total().amount()).as("revenue").isEqualTo(revenue);
    List<TaxTotals> rates = reports.taxes(first, last, UTC).total();
    assertThat(List.of(sum(rates, TaxTotals::gross), sum(rates, TaxTotals::tax)))
        .as("tax report")
        .containsExactly(revenue, tax);
    List<JournalLine> journal = reports.journal(first, last, UTC).toList();
    assertThat(List.of(sum(journal, JournalLine::revenue), sum(journal, JournalLine::tax)))
        .as("journal")
        .containsExactly(revenue, tax);
    assertThat(sum(journal, JournalLine::providers))
        .as("the journal's providers")
        .isEqualTo(shop.cards.values().stream().mapToLong(Long::longValue).sum());

    ProductSales sales = reports.salesByProduct(first, last, UTC);
    assertThat(sales.total().gross().amount()).as("sales by product").isEqualTo(revenue);
    for (Item item : Item.values()) {
      SalesFigures figures =
          sales.options().getOrDefault(shop.options.get(item), SalesFigures.ZERO);
      assertThat(
              List.of(
                  figures.gross().amount(),
                  figures.tax().amount(),
                  figures.unitsSold() - figures.unitsReturned()))
          .as("sales of %s", item)
          .containsExactly(
              model.revenue(item),
              shop.start.taxIn(model.revenue(item)),
              model.isPaid ? model.count(item) : 0);
    }
    long invoiced = sum(reports.invoices(first, last, UTC).toList(), Invoice::gross);
    assertThat(invoiced)
        .as("invoices")
        .isEqualTo(model.isPaid || model.isShipped ? model.price() : 0);
  }

  private static <T> long sum(List<T> rows, Function<T, Money> column) {
    return JournalInvariants.sum(rows, column).amount();
  }
}
