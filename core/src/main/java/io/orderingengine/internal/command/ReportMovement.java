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
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records that money of a payment went back outside the engine, or that this has failed. The
 * provider gives each movement an id. It may report a movement twice, or its failure first.
 *
 * @param order with all its payments
 * @param reference the payment
 * @param movement the provider's id of the refund or dispute
 * @param hasFailed whether the money came back to the shop
 */
public record ReportMovement(
    KnownOrder order, String reference, String movement, long amount, boolean hasFailed)
    implements OrderCommand {
  private static final Comparator<RepaymentRow> OLDEST_FIRST =
      Comparator.comparing(RepaymentRow::createdAt).thenComparing(RepaymentRow::id);

  @Override
  public String kind() {
    return kind(hasFailed);
  }

  /** Returns the kind of command, as listeners see it. */
  public static String kind(boolean hasFailed) {
    return hasFailed ? "repayment failed" : "returned";
  }

  @Override
  public OrderRows known() {
    return order.rows();
  }

  @Override
  public RowKeys keys() {
    return OrderCommand.name(known(), RowKeys.builder())
        .rows(Table.REPAYMENTS, RowIds.of(order.repayments(), RepaymentRow::id))
        .build();
  }

  @Override
  public Decision<Order> decide(Rows rows, Instant now, Ids ids) {
    OrderRows present = OrderCommand.present(known(), rows);
    List<RepaymentRow> repayments = new ArrayList<>();
    for (RepaymentRow each : order.repayments()) {
      repayments.add(Objects.requireNonNull(rows.find(Table.REPAYMENTS, each.id())));
    }
    RepaymentRow known = named(repayments);
    if (known != null && !(hasFailed && known.isCounted())) {
      return Decision.read(this, present.order().id(), Changes.none());
    }
    RepaymentRow own = known != null ? known : unnamed(repayments);
    Changes.Builder changes =
        Changes.builder().update(Table.OUTSIDE_PAYMENTS, payment(), payment());
    RepaymentRow after = own == null ? added(now, ids) : own.reported(movement, now);
    after = hasFailed ? after.failed(now) : after;
    if (own == null) {
      changes.insert(Table.REPAYMENTS, after);
    } else {
      changes.update(Table.REPAYMENTS, own, after);
      repayments.remove(own);
    }
    repayments.add(after);
    withdraw(repayments, now, changes);
    return settle(present, repayments, reason(own, present.order()), changes, now, ids);
  }

  private OutsidePaymentRow payment() {
    return order.payments().stream()
        .filter(each -> each.reference().equals(reference))
        .findAny()
        .orElseThrow();
  }

  /** Returns the repayment that was already reported under this movement's id, if any. */
  private @Nullable RepaymentRow named(List<RepaymentRow> repayments) {
    return repayments.stream()
        .filter(each -> each.reference().equals(reference) && movement.equals(each.movement()))
        .findAny()
        .orElse(null);
  }

  /**
   * Matches the movement to a repayment of the same amount that has no provider's id yet. It
   * prefers one that the application has sent, and then the oldest, which is sent first.
   */
  private @Nullable RepaymentRow unnamed(List<RepaymentRow> repayments) {
    return repayments.stream()
        .filter(each -> each.isCounted() && each.movement() == null)
        .filter(each -> each.reference().equals(reference) && each.amount() == amount)
        .min(
            Comparator.comparing((RepaymentRow each) -> each.doneAt() == null)
                .thenComparing(OLDEST_FIRST))
        .orElse(null);
  }

  /** Creates a row for money that went back without the engine, such as by hand or in a dispute. */
  private RepaymentRow added(Instant now, Ids ids) {
    long id = known().order().id();
    String reason = RepaymentReason.RETURNED_ELSEWHERE.name();
    return RepaymentRow.due(ids.next(), id, reason, reference, amount, now).reported(movement, now);
  }

  /**
   * Withdraws due repayments that the rest of the payment no longer covers. It begins with the
   * newest, because the oldest may be on its way.
   */
  private void withdraw(List<RepaymentRow> repayments, Instant now, Changes.Builder changes) {
    long left = payment().received();
    for (RepaymentRow each : repayments) {
      left -= each.isCounted() && each.reference().equals(reference) ? each.amount() : 0;
    }
    List<RepaymentRow> due =
        repayments.stream()
            .filter(each -> each.doneAt() == null && each.reference().equals(reference))
            .sorted(OLDEST_FIRST.reversed())
            .toList();
    for (RepaymentRow each : due) {
      if (left < 0) {
        RepaymentRow withdrawn = each.failed(now);
        changes.update(Table.REPAYMENTS, each, withdrawn);
        repayments.set(repayments.indexOf(each), withdrawn);
        left += each.amount();
      }
    }
  }

  /** Returns the reason for any repayment that becomes due through this movement. */
  private static RepaymentReason reason(@Nullable RepaymentRow own, OrderRow order) {
    if (own != null && !own.reason().equals(RepaymentReason.RETURNED_ELSEWHERE.name())) {
      return RepaymentReason.valueOf(own.reason());
    }
    return order.status() == OrderStatus.CANCELLED
        ? RepaymentReason.CANCELLATION
        : RepaymentReason.UNUSABLE_PAYMENT;
  }

  private Decision<Order> settle(
      OrderRows present,
      List<RepaymentRow> repayments,
      RepaymentReason reason,
      Changes.Builder changes,
      Instant now,
      Ids ids) {
    OrderRow row = present.order();
    OutsideMoney money =
        OutsideMoney.of(new KnownOrder(present, order.payments(), repayments), present);
    boolean pays = row.status() == OrderStatus.PLACED && money.sum() >= OutsideMoney.most(present);
    PaymentRow payment = present.payment();
    payment = pays ? payment.paid(money.largest(), now) : payment;
    OrderRow next = row.next(pays ? OrderStatus.PAID : row.status(), now);
    var after = new OrderRows(next, present.items(), payment);
    next = money.settle(after, null, reason, ids, changes);
    after = new OrderRows(next, present.items(), payment);
    changes
        .update(Table.ORDERS, row, next)
        .update(Table.PAYMENTS, present.payment(), payment)
        .insert(
            Table.EVENTS,
            pays
                ? OrderEvents.of(ids.next(), EventType.ORDER_PAID, next, now)
                : OrderEvents.moneyChanged(ids.next(), after, now));
    return Decision.accept(FromRows.order(after), row.id(), changes.build());
  }
}
