package io.orderingengine.contract.support;

import static io.orderingengine.contract.support.JournalInvariants.sum;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.Reports;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;

/** Compares the sales by product and the invoices with the tax report and with the orders. */
public final class SalesInvariants {
  private static final PageRequest PAGE = PageRequest.oldestFirst(PageRequest.MAX_SIZE);

  private SalesInvariants() {}

  /** Checks a period that covers the shop's whole life. */
  public static void assertHold(
      OrderingEngine engine, LocalDate first, LocalDate last, ZoneId zone) {
    Reports reports = engine.reports();
    reports.taxes(first, last, zone).days().entrySet().stream()
        .filter(day -> !day.getValue().isEmpty())
        .forEach(day -> assertAddsUp(reports, day.getKey(), day.getKey(), zone, day.getValue()));
    assertAddsUp(reports, first, last, zone, reports.taxes(first, last, zone).total());

    List<Invoice> documents = reports.invoices(first, last, zone).toList();
    assertThat(documents).isSortedAccordingTo(Comparator.comparing(Invoice::issuedAt));
    assertThat(documents).extracting(Invoice::key).doesNotHaveDuplicates();
    List<OrderId> open =
        Page.stream(PAGE, page -> reports.openInvoices(zone, page))
            .map(invoice -> invoice.order().id())
            .toList();
    Page.stream(PAGE, page -> engine.orders().page(OrderQuery.all(), page))
        .forEach(order -> assertInvoiced(engine, order, documents, open.contains(order.id())));
  }

  private static void assertAddsUp(
      Reports reports, LocalDate first, LocalDate last, ZoneId zone, List<TaxTotals> rates) {
    SalesFigures total = reports.salesByProduct(first, last, zone).total();
    assertThat(List.of(total.sales(), total.refunds(), total.losses(), total.tax()))
        .as("sales, refunds, losses and tax of all products from %s to %s", first, last)
        .containsExactly(
            sum(rates, TaxTotals::sales),
            sum(rates, TaxTotals::refunds),
            sum(rates, TaxTotals::losses),
            sum(rates, TaxTotals::tax));
  }

  private static void assertInvoiced(
      OrderingEngine engine, Order order, List<Invoice> all, boolean isOpen) {
    List<Invoice> own = all.stream().filter(each -> each.orderId().equals(order.id())).toList();
    boolean isUnpaid = order.status() == OrderStatus.PLACED;
    boolean stands =
        order.status() == OrderStatus.PAID
            || (isUnpaid
                && !engine.orders().details(order.id()).orElseThrow().shipments().isEmpty());
    assertThat(sum(own, Invoice::gross))
        .as("the documents of %s: %s", order, own)
        .isEqualTo(stands ? order.paymentAmount().minus(order.refundedAmount()) : Money.ZERO);
    assertThat(isOpen)
        .as("whether the invoice of %s is open", order)
        .isEqualTo(
            (stands || order.items().stream().allMatch(item -> item.toShip() == 0))
                && isUnpaid
                && order.expiresAt() == null
                && engine.orders().account(order.id()).orElseThrow().outstanding().isPositive());
  }
}
