package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.Reports;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/operations/invoices.md. */
@ExtendWith(OrderingEngineExtension.class)
final class InvoicesPageTest {
  private final ZoneId zone = ZoneId.of("Europe/Berlin");
  private final TestShop shop;
  private final Orders orders;
  private final Reports reports;
  private final ProductOptionId pot;
  private final Checkout cart;
  private final List<OrderId> reminded = new ArrayList<>();

  InvoicesPageTest(TestShop shop) {
    this.shop = shop;
    orders = shop.engine().orders();
    reports = shop.engine().reports();
    pot = shop.product("Pot", 1_190, 9).id();
    cart = Checkout.by(shop.user("Ada", 0).id()).item(pot, 2).tax(TaxRates.percentIncluded(19));
  }

  private OrderId shipOnTerms() {
    OrderId orderId = orders.place(cart).orElseThrow().id();
    // tag::terms[]
    orders.acceptOnTerms(orderId, 30).orElseThrow(); // due 30 days after the first shipment
    // end::terms[]
    shop.clock().advance(Duration.ofDays(2));
    orders.ship(orderId, NewShipment.of(pot, 1), orderId + "/parcel-1").orElseThrow();
    return orderId;
  }

  @Test
  void taxByInvoiceDateHasUnpaidInvoicesAndTheirCreditNotes() {
    NewRefund returned = NewRefund.empty().item(ReturnedItem.toStock(pot, 1).neverShipped());
    orders.grantRefund(shipOnTerms(), returned, "rest").orElseThrow();
    YearMonth month = YearMonth.of(2025, 1);

    // tag::invoices[]
    Map<BigDecimal, Money> taxByRate = new TreeMap<>();
    reports
        .invoices(month.atDay(1), month.atEndOfMonth(), zone)
        .flatMap(document -> document.rates().stream())
        .forEach(rate -> taxByRate.merge(rate.percent(), rate.tax(), Money::plus));
    // end::invoices[]

    assertThat(taxByRate).containsExactly(Map.entry(BigDecimal.valueOf(19), Money.of(190)));
    assertThat(reports.taxes(month.atDay(1), month.atEndOfMonth(), zone).total()).isEmpty();
  }

  // tag::overdue[]
  void remindDebtors(LocalDate today) {
    Page.stream(PageRequest.oldestFirst(1_000), page -> reports.openInvoices(zone, page))
        .filter(invoice -> invoice.dueOn() != null && invoice.dueOn().isBefore(today))
        .forEach(invoice -> remind(invoice.order()));
  }

  // end::overdue[]

  private void remind(Order order) {
    reminded.add(order.id());
  }

  @Test
  void onlyOverdueInvoicesWithATermGetAReminderUntilTheyArePaid() {
    OrderId onTerms = shipOnTerms();
    OrderId cashOnDelivery = orders.place(cart).orElseThrow().id();
    orders.ship(orders.acceptUnpaid(cashOnDelivery).orElseThrow().id()).orElseThrow();
    LocalDate dueOn = LocalDate.of(2025, 2, 2);

    remindDebtors(dueOn);
    assertThat(reminded).isEmpty();

    remindDebtors(dueOn.plusDays(1));
    shop.engine().payments().recordTransfer(onTerms, "SEPA-1", Money.of(2_380)).orElseThrow();
    remindDebtors(dueOn.plusDays(2));

    assertThat(reminded).containsExactly(onTerms);
  }
}
