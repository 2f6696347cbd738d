package io.orderingengine.internal.command;

import io.orderingengine.event.EventType;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.value.KeyReused;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records money that was paid outside the engine. Each reference has one row, which belongs to one
 * order for ever. A subclass decides whether the money pays the order.
 */
abstract class PaymentCommand implements OrderCommand {
  private final KnownOrder order;
  final String reference;

  PaymentCommand(KnownOrder order, String reference) {
    this.order = order;
    this.reference = reference;
  }

  @Override
  public final OrderRows known() {
    return order.rows();
  }

  @Override
  public final RowKeys keys() {
    RowKeys.Builder keys = OrderCommand.name(known(), RowKeys.builder());
    OrderCommand.nameItems(known(), keys);
    return keys.row(Table.OUTSIDE_PAYMENTS.key(reference)).build();
  }

  @Override
  public final Decision<Order> decide(Rows rows, Instant now, Ids ids) {
    OrderRows present = OrderCommand.presentWithItems(known(), rows);
    OutsidePaymentRow payment = rows.find(Table.OUTSIDE_PAYMENTS.key(reference));
    return payment == null || payment.orderId() == present.order().id()
        ? decide(present, payment, now, ids)
        : Decision.reject(new KeyReused(reference));
  }

  /**
   * Decides what to do with the money.
   *
   * @param payment the row of the reference, or null if it is new
   */
  abstract Decision<Order> decide(
      OrderRows present, @Nullable OutsidePaymentRow payment, Instant now, Ids ids);

  /** Accepts a repeated report, and changes nothing. */
  final Decision<Order> nothingNew() {
    return Decision.read(this, known().order().id(), Changes.none());
  }

  /** Credits the money to the order. Any excess becomes a repayment. */
  final Decision<Order> receive(
      long more, OrderRows present, @Nullable OutsidePaymentRow payment, Instant now, Ids ids) {
    OrderRow row = present.order();
    boolean isUnpaid = row.status() == OrderStatus.PLACED;
    OutsideMoney money = OutsideMoney.of(order, present);
    money.add(reference, more);
    boolean pays = isUnpaid && money.sum() >= OutsideMoney.most(present);
    PaymentRow paid = pays ? present.payment().paid(reference, now) : present.payment();
    Changes.Builder changes = record(more, false, present, payment, now, ids);
    OrderRow after =
        money.settle(
            new OrderRows(
                row.next(pays ? OrderStatus.PAID : row.status(), now), present.items(), paid),
            reference,
            RepaymentReason.UNUSABLE_PAYMENT,
            ids,
            changes);
    boolean isChanged = pays || !Objects.equals(after.outsideAmount(), row.outsideAmount());
    after = isChanged ? after : row;
    changes.update(Table.ORDERS, row, after).update(Table.PAYMENTS, present.payment(), paid);
    var result = new OrderRows(after, present.items(), paid);
    if (pays) {
      changes.insert(Table.EVENTS, OrderEvents.of(ids.next(), EventType.ORDER_PAID, after, now));
    } else if (isChanged) {
      changes.insert(Table.EVENTS, OrderEvents.moneyChanged(ids.next(), result, now));
    }
    return Decision.accept(FromRows.order(result), row.id(), changes.build());
  }

  /** Records the money as refused, with a repayment for all of it. */
  final Changes refuse(
      long more, OrderRows present, @Nullable OutsidePaymentRow payment, Instant now, Ids ids) {
    OrderRow row = present.order();
    String reason = RepaymentReason.UNUSABLE_PAYMENT.name();
    Instant since = row.next(row.status(), now).modifiedAt();
    return record(more, true, present, payment, now, ids)
        .update(Table.ORDERS, row, row)
        .insert(
            Table.REPAYMENTS,
            RepaymentRow.due(ids.next(), row.id(), reason, reference, more, since))
        .build();
  }

  /** Adds the money to the row of its reference. */
  private Changes.Builder record(
      long more,
      boolean isRefused,
      OrderRows present,
      @Nullable OutsidePaymentRow payment,
      Instant now,
      Ids ids) {
    Changes.Builder changes = Changes.builder();
    if (payment != null) {
      return changes.update(Table.OUTSIDE_PAYMENTS, payment, payment.plus(more, now));
    }
    long order = present.order().id();
    return changes.insert(
        Table.OUTSIDE_PAYMENTS,
        new OutsidePaymentRow(ids.next(), order, reference, more, isRefused, now, now));
  }
}
