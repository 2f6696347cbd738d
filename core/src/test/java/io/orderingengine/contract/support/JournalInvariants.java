package io.orderingengine.contract.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.Reports;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the journal with the other reports, and with what the orders hold. */
public final class JournalInvariants {
  private JournalInvariants() {}

  /** Checks a period that covers the shop's whole life, and returns its lines. */
  public static List<JournalLine> assertHold(
      OrderingEngine engine, LocalDate first, LocalDate last, ZoneId zone) {
    List<JournalLine> lines = engine.reports().journal(first, last, zone).toList();
    assertThat(lines).isSortedAccordingTo(Comparator.comparing(JournalLine::time));
    assertDaysMatch(engine.reports(), lines, first, last, zone);
    Page.stream(
            PageRequest.oldestFirst(PageRequest.MAX_SIZE),
            page -> engine.orders().page(OrderQuery.all(), page))
        .forEach(
            order ->
                assertOrderMatches(
                    engine,
                    order,
                    lines.stream().filter(line -> order.id().equals(line.orderId())).toList()));
    return lines;
  }

  private static void assertDaysMatch(
      Reports reports, List<JournalLine> lines, LocalDate first, LocalDate last, ZoneId zone) {
    Map<LocalDate, List<TaxTotals>> taxes = reports.taxes(first, last, zone).days();
    Map<LocalDate, BalanceTotals> balances = reports.balances(first, last, zone).days();
    Map<LocalDate, List<JournalLine>> byDay =
        lines.stream()
            .collect(Collectors.groupingBy(line -> LocalDate.ofInstant(line.time(), zone)));
    for (DayTotals day : reports.totals(first, last, zone).days()) {
      List<JournalLine> own = byDay.getOrDefault(day.date(), List.of());
      BalanceTotals owed = Objects.requireNonNull(balances.get(day.date()));
      assertThat(
              List.of(
                  sum(own, JournalLine::revenue),
                  sum(own, JournalLine::tax),
                  sum(own, JournalLine::balances)))
          .as("revenue, tax and balances of %s in %s", day.date(), own)
          .containsExactly(
              day.totals().revenue().total(),
              sum(taxes.getOrDefault(day.date(), List.of()), TaxTotals::tax),
              owed.closing().minus(owed.opening()));
    }
  }

  private static void assertOrderMatches(
      OrderingEngine engine, Order order, List<JournalLine> lines) {
    assertThat(lines)
        .as("types in %s", lines)
        .noneMatch(line -> line.type() == JournalLine.Type.OTHER);
    OrderAccount account = engine.orders().account(order.id()).orElseThrow();
    Money pending = sum(engine.payments().pendingRefunds(order.id()), PendingRefund::amount);
    Money held = order.heldFromBalance().plus(order.heldFromProviders());
    Money unsold =
        order.status() == OrderStatus.PLACED ? held.minus(account.revenue()) : Money.ZERO;
    assertThat(sum(lines, JournalLine::heldByOrders))
        .as("held by order=%s, in %s", order.id(), lines)
        .isEqualTo(pending.plus(unsold).plus(early(engine.payments().history(order.id()))));
    assertThat(sum(lines, JournalLine::revenue))
        .as("net of order=%s, in %s", order.id(), lines)
        .isEqualTo(account.revenue());
  }

  /** Returns the events that still wait for their payment, or for their chargeback. */
  private static Money early(List<RecordedPaymentEvent> history) {
    Map<String, List<PaymentEvent>> payments =
        history.stream()
            .map(RecordedPaymentEvent::event)
            .collect(Collectors.groupingBy(PaymentEvent::paymentId));
    long early = 0;
    for (List<PaymentEvent> events : payments.values()) {
      long won =
          total(events, PaymentEvent.Type.REINSTATED) - total(events, PaymentEvent.Type.REVERSED);
      long refunded =
          total(events, PaymentEvent.Type.REFUNDED)
              - total(events, PaymentEvent.Type.REFUND_FAILED);
      early += total(events, PaymentEvent.Type.RECEIVED) == 0 ? won - refunded : Math.max(0, won);
    }
    return Money.of(early);
  }

  private static long total(List<PaymentEvent> events, PaymentEvent.Type type) {
    return sum(events.stream().filter(event -> event.type() == type).toList(), PaymentEvent::amount)
        .amount();
  }

  public static <T> Money sum(List<T> items, Function<T, Money> column) {
    return items.stream().map(column).reduce(Money.ZERO, Money::plus);
  }
}
