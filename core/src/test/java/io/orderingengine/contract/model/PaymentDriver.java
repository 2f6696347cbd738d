package io.orderingengine.contract.model;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.EntityNumbers.Kind;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Executes the calls for provider payments and their refunds on the real engine. */
final class PaymentDriver {
  private static final int PAGE_SIZE = 100;

  private final OrderingEngine engine;
  private final EntityNumbers numbers;

  PaymentDriver(OrderingEngine engine, EntityNumbers numbers) {
    this.engine = engine;
    this.numbers = numbers;
  }

  Outcome<Order> record(Call.RecordEvent c) {
    var event = new PaymentEvent(c.type(), c.reference(), c.id(), Money.of(c.amount()), null);
    return engine.payments().record(id(c.order()), event);
  }

  Outcome<Order> correct(Call.CorrectPayment c) {
    return engine.payments().correctPayment(id(c.order()), c.reference(), Money.of(c.total()));
  }

  Outcome<Order> report(Call.ReportPayment c) {
    return engine.orders().reportPayment(id(c.order()), c.reference(), Money.of(c.amount()));
  }

  String due() {
    Map<Long, BigInteger> owed = new TreeMap<>();
    for (PendingRefund refund :
        engine.payments().pendingRefunds(PageRequest.oldestFirst(PAGE_SIZE)).items()) {
      long order = numbers.number(Kind.ORDER, refund.orderId().value());
      owed.merge(order, BigInteger.valueOf(refund.amount().amount()), BigInteger::add);
    }
    return ResultFormat.line("due", StoreRowFormatter.owed(owed));
  }

  /**
   * Marks all pending refunds of an order as sent. Skips an order with several accepted payments,
   * because the model does not assign refunds to individual payments.
   */
  String markRefundsSent(Call.MarkRefundsSent c, RejectionFormatter rejections) {
    OrderId order = id(c.order());
    List<Repayment> due =
        engine.repayments().of(order).stream()
            .filter(owed -> owed.status() == RepaymentStatus.DUE)
            .toList();
    if (due.isEmpty() || payments(order) > 1) {
      return engine.repayments().done(Long.MAX_VALUE).fold(Repayment::toString, rejections::text);
    }
    for (Repayment owed : due) {
      Repayment done = engine.repayments().done(owed.id()).orElseThrow();
      if (done.status() != RepaymentStatus.DONE) {
        return done.toString();
      }
      if (owed.id() != due.get(0).id()) {
        numbers.skipVersion(order.value(), engine.orders().find(order).orElseThrow().version());
      }
    }
    return ResultFormat.line("repayment", c.order(), sum(due.stream().map(Repayment::amount)));
  }

  private long payments(OrderId order) {
    return PaymentEventGenerator.REFERENCES.stream()
        .flatMap(reference -> engine.orders().findByPaymentReference(reference).stream())
        .filter(found -> found.id().equals(order))
        .count();
  }

  String money(Call.FindAmounts c) {
    return engine
        .orders()
        .find(id(c.order()))
        .map(
            o ->
                ResultFormat.line(
                    "money",
                    o.toPay(),
                    o.toReturn(),
                    o.refundedAmount(),
                    owed(o.id()),
                    o.state() == OrderState.REFUNDED))
        .orElseGet(() -> ResultFormat.rejection("ORDER_NOT_FOUND", c.order()));
  }

  /** Returns the sum of the pending refunds, or null if the shop does not track them. */
  private BigInteger owed(OrderId order) {
    return engine.payments().tracksRefunds()
        ? sum(engine.payments().pendingRefunds(order).stream().map(PendingRefund::amount))
        : null;
  }

  private static BigInteger sum(Stream<Money> amounts) {
    return amounts
        .map(amount -> BigInteger.valueOf(amount.amount()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private OrderId id(long number) {
    return OrderId.of(numbers.id(Kind.ORDER, number));
  }
}
