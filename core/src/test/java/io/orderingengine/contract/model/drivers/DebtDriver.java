package io.orderingengine.contract.model.drivers;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.RejectionFormatter;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.WriteOffRefused;
import io.orderingengine.report.Reports;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Executes the calls that collect, write off and report amounts due on the real engine. */
record DebtDriver(OrderingEngine engine, EntityNumbers numbers, Instant start) {
  private static final int REPORTED_DAYS = 30;

  Supplier<String> execute(Call.OnDebt call, Function<Order, String> accepted) {
    OrderId id = OrderId.of(numbers.id(Kind.ORDER, call.order()));
    if (call instanceof Call.FindDebt) {
      String debt =
          engine
              .orders()
              .account(id)
              .map(this::debt)
              .orElseGet(() -> ResultFormat.rejection("ORDER_NOT_FOUND", call.order()));
      return () -> debt;
    }
    Outcome<Order> outcome = call instanceof Call.Collect c ? collect(id, c) : writeOff(id);
    return () -> outcome.fold(accepted, new RejectionFormatter(numbers)::text);
  }

  /** Reports a repeat with nothing due as rejected, because the Javadoc allows both results. */
  private Outcome<Order> writeOff(OrderId id) {
    Outcome<Order> outcome = engine.payments().writeOff(id);
    return outcome.isAccepted() && !outcome.orElseThrow().toPay().isPositive()
        ? new Outcome.Rejected<>(new WriteOffRefused(id, 0))
        : outcome;
  }

  private Outcome<Order> collect(OrderId id, Call.Collect c) {
    Payments payments = engine.payments();
    return c.amount() == null
        ? payments.collect(id, c.key())
        : payments.collect(id, Money.of(c.amount()), c.key());
  }

  private String debt(OrderAccount account) {
    Reports reports = engine.reports();
    LocalDate first = LocalDate.ofInstant(start, ZoneOffset.UTC).minusDays(1);
    Map<LocalDate, Money> days =
        new TreeMap<>(reports.waived(first, first.plusDays(REPORTED_DAYS), ZoneOffset.UTC));
    days.values().removeIf(Money.ZERO::equals);
    return ResultFormat.line(
        "debt",
        account.amountDue(),
        account.writtenOff(),
        isListed(account.orderId(), reports::reversedOrders),
        isListed(account.orderId(), page -> TestReads.openInvoices(engine, page)),
        account.waived(),
        days);
  }

  private static boolean isListed(OrderId id, Function<PageRequest, Page<Order>> list) {
    return Page.stream(PageRequest.oldestFirst(10), list).anyMatch(order -> order.id().equals(id));
  }
}
