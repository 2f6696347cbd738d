package io.orderingengine.contract.model;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.EntityNumbers.Kind;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.math.BigInteger;
import java.time.Clock;
import java.util.Collections;
import java.util.List;

/** Writes the rows of each {@link Call.OnRows} into the engine's store. */
record StoredRowsDriver(
    OrderingEngine engine, OrderingStore store, Clock clock, EntityNumbers numbers) {

  String execute(Call.OnRows call) {
    if (!numbers.isKnown(Kind.ORDER, call.order())) {
      return ResultFormat.NOTHING;
    }
    OrderId order = OrderId.of(numbers.id(Kind.ORDER, call.order()));
    if (call instanceof Call.StoreRefusedPayment c) {
      return storeRefused(order, c);
    }
    return call instanceof Call.StoreUntypedEvent c
        ? storeUntyped(order, c)
        : markRefundsSent(order, call.order());
  }

  private String storeRefused(OrderId order, Call.StoreRefusedPayment c) {
    if (store.queries().find(Table.OUTSIDE_PAYMENTS.key(c.reference())) != null) {
      return ResultFormat.NOTHING;
    }
    StoredPayments.refusedPayment(store, order, c.reference(), c.amount(), clock.instant());
    return ResultFormat.line("refused", c.order());
  }

  private String storeUntyped(OrderId order, Call.StoreUntypedEvent c) {
    String payment = store.queries().order(order.value()).payment().reference();
    if (payment == null || ledger(order).stream().anyMatch(row -> row.movement() != null)) {
      return ResultFormat.NOTHING;
    }
    StoredPayments.untypedEvent(
        engine, store, order, PaymentEvent.reversed(payment, c.id(), Money.of(c.amount())));
    return ResultFormat.line("untyped", c.order());
  }

  /** Leaves the order's version alone, because the model does not know the number of rows. */
  private String markRefundsSent(OrderId order, long number) {
    List<RepaymentRow> pending =
        ledger(order).stream().filter(row -> row.doneAt() == null).toList();
    if (pending.isEmpty() || acceptedPayments(order) > 1) {
      return ResultFormat.NOTHING;
    }
    Changes.Builder changes = Changes.builder();
    BigInteger sum = BigInteger.ZERO;
    for (RepaymentRow row : pending) {
      changes.update(Table.REPAYMENTS, row, sent(row));
      sum = sum.add(BigInteger.valueOf(row.amount()));
    }
    store.commit(changes.build());
    return ResultFormat.line("unidentified", number, sum);
  }

  private RepaymentRow sent(RepaymentRow row) {
    Object doneAt = Collections.max(List.of(row.modifiedAt(), clock.instant()));
    return Table.REPAYMENTS.row(
        Table.REPAYMENTS.columns().stream()
            .map(column -> column.name().equals("done_at") ? doneAt : column.get(row))
            .toArray());
  }

  private long acceptedPayments(OrderId order) {
    return StoreInvariants.rows(store.queries(), Table.OUTSIDE_PAYMENTS).stream()
        .filter(row -> row.orderId() == order.value() && !row.isRefused())
        .count();
  }

  private List<RepaymentRow> ledger(OrderId order) {
    return StoreInvariants.rows(store.queries(), Table.REPAYMENTS).stream()
        .filter(row -> row.orderId() == order.value())
        .toList();
  }
}
