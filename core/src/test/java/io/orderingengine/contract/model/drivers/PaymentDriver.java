package io.orderingengine.contract.model.drivers;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.StoreRowFormatter;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.Transfer;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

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

  Outcome<Order> transfer(Call.RecordTransfer c) {
    return engine.payments().recordTransfer(id(c.order()), c.reference(), Money.of(c.amount()));
  }

  String transfers(Call.FindTransfers c) {
    return ResultFormat.line(
        "transfers",
        engine.payments().transfers(id(c.order())).stream().map(this::text).toList(),
        engine.payments().findTransfer(c.reference()).map(this::text).orElse(null));
  }

  private String text(Transfer transfer) {
    long order = numbers.number(Kind.ORDER, transfer.orderId().value());
    return ResultFormat.line(
        "transfer", order, transfer.paymentId(), transfer.recorded(), transfer.amount());
  }

  Outcome<Order> receive(Call.ReceiveAmountDue c) {
    Money due = engine.orders().find(id(c.order())).map(Order::toPay).orElse(Money.ZERO);
    return engine.payments().record(id(c.order()), PaymentEvent.received(c.reference(), due));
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

  String money(Call.FindAmounts c) {
    return engine
        .orders()
        .find(id(c.order()))
        .map(
            o ->
                ResultFormat.line(
                    "money",
                    o.toPay(),
                    o.refundedAmount(),
                    owed(o.id()),
                    o.state() == OrderState.REFUNDED))
        .orElseGet(() -> ResultFormat.rejection("ORDER_NOT_FOUND", c.order()));
  }

  private BigInteger owed(OrderId order) {
    return engine.payments().pendingRefunds(order).stream()
        .map(refund -> BigInteger.valueOf(refund.amount().amount()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private OrderId id(long number) {
    return OrderId.of(numbers.id(Kind.ORDER, number));
  }
}
