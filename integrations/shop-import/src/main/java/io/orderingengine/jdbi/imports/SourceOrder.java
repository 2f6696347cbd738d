package io.orderingengine.jdbi.imports;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.ProductOptionRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An order of the source shop, reconstructed from its items, payments and balance entries.
 * Contradictions between these rows are reported as problems.
 */
final class SourceOrder {
  private final SourceRow row;
  private final List<SourceOrderItem> items;
  private final SourcePayments payments;
  private final OrderPaymentBreakdown money;
  private final AllocatedAmounts bill;
  private final List<OrderItemRow> itemRows;
  private final OrderStatus status;
  private final boolean isShipped;

  SourceOrder(
      SourceRow row,
      List<SourceRow> items,
      List<SourceRow> payments,
      BalanceCopier balance,
      IssuedCouponCopier coupons,
      StatusVocabulary.StatusReader statuses,
      OrderAnalysis analysis,
      CatalogCopier catalog,
      ImportIdGenerator ids) {
    this.row = row;
    List<SourceOrderItem> known =
        items.stream()
            .map(item -> SourceOrderItem.of(item, date(), catalog, ids))
            .filter(Objects::nonNull)
            .toList();
    this.items =
        known.isEmpty() ? List.of(SourceOrderItem.unknown(row, date(), catalog, ids)) : known;
    this.payments = SourcePayments.of(row, payments, statuses);
    PaymentStatus recordedPayment = statuses.read(row, "payment_status", PaymentStatus.class);
    OrderStatus recorded = recordedStatus(recordedPayment, statuses);
    isShipped = statuses.isShipped(row);
    if (payments.stream().anyMatch(SourceRow::hasSuppressedFindings)) {
      row.suppressStatusFindings();
    }
    money = new OrderPaymentBreakdown(row, this.payments, balance, recorded, statuses);
    if (!balance.hasNoUnknownEntries(row)) {
      row.suppressStatusFindings();
    }
    long goods = this.items.stream().mapToLong(SourceOrderItem::price).sum();
    SourceOrderAmounts amounts =
        SourceOrderAmounts.of(
            row, this.items, money, coupons.discount(row.id("issued_coupon_id"), goods));
    boolean isUncheckable =
        known.isEmpty() || recorded == OrderStatus.CANCELLED || !balance.hasNoUnknownEntries(row);
    AllocatedAmounts billed = analysis.allocate(row, amounts, isUncheckable);
    long cost = billed.payment();
    money.setCost(cost, balance);
    status = recorded == OrderStatus.CANCELLED ? recorded : status(recorded, cost);
    boolean isRecordedUnpaid =
        recorded == OrderStatus.PAID
            && (recordedPayment == PaymentStatus.PENDING
                || recordedPayment == PaymentStatus.CANCELLED);
    long missing =
        status == OrderStatus.PAID ? missing(cost, isRecordedUnpaid, analysis.hasPayments()) : 0;
    bill = missing == 0 ? billed : analysis.allocate(amounts, cost - missing);
    itemRows = soldItems();
    if (status == OrderStatus.PAID) {
      boolean isReturned =
          recordedPayment == PaymentStatus.REFUNDED
              || recordedPayment == PaymentStatus.PARTLY_REFUNDED
              || statuses.meaning(row, "status", PaymentStatus.class)
                  == PaymentStatus.PARTLY_REFUNDED;
      money.settlePaid(
          bill.payment(), isReturned, ReturnedUnitsInference.value(itemRows, recordedReturns()));
    } else if (status == OrderStatus.CANCELLED) {
      money.settleCancelled(bill.payment());
    } else {
      money.settleUnpaid();
    }
  }

  /**
   * Returns the order status that the source shop records. An open order without payment rows
   * counts as paid if its {@code payment_status} or {@code paid_at} indicates a payment.
   */
  private @Nullable OrderStatus recordedStatus(
      @Nullable PaymentStatus recordedPayment, StatusVocabulary.StatusReader statuses) {
    OrderStatus recorded = statuses.read(row, "status", OrderStatus.class);
    if (!row.has("status")) {
      row.report(ImportProblem.ORDER_WITHOUT_STATUS);
    }
    boolean isPaid = recordedPayment == PaymentStatus.PAID || row.time("paid_at") != null;
    boolean isOpen = recorded == null || recorded == OrderStatus.PLACED;
    if (!isOpen || !isPaid || payments.first() != null) {
      return recorded;
    }
    row.report(ImportProblem.ORDER_PAID);
    return OrderStatus.PAID;
  }

  /**
   * Returns the order's status. An order that the source shop marks as paid stays paid. For other
   * orders, the status depends on the money received.
   */
  private OrderStatus status(@Nullable OrderStatus recorded, long cost) {
    long due = cost - money.fromBalance();
    long received = money.received();
    long refunded = payments.refunded();
    boolean isReceived =
        money.providerPayments().isEmpty() ? due == 0 && cost > 0 : received < 0 || received >= due;
    boolean isReturned = refunded > 0 && refunded >= due && received - refunded < due;
    if (recorded == OrderStatus.PAID || (isReceived && !isReturned)) {
      if (recorded != OrderStatus.PAID) {
        row.report(ImportProblem.ORDER_PAID);
      }
      return OrderStatus.PAID;
    }
    if (isReceived && refunded >= received) {
      row.report(ImportProblem.ORDER_REFUNDED);
      return OrderStatus.CANCELLED;
    }
    if (received > refunded) {
      row.report(
          ImportProblem.PARTLY_PAID, received - refunded, compared(received - refunded, due));
    }
    return OrderStatus.PLACED;
  }

  private String howToCorrectUnpaid(boolean isRecordedUnpaid) {
    SourceRow payment = payments.first();
    if (isRecordedUnpaid || payment == null || payment.has("status") || payment.has("paid_at")) {
      return "correct one of them";
    }
    return "the payment has neither a status nor a paid_at. If its money has arrived, select 'PAID' AS status for Table.PAYMENTS";
  }

  /**
   * Returns the amount by which the payments of a paid order fall short of its cost. The import
   * turns that amount into a discount. Also reports underpayments and overpayments as problems.
   */
  private long missing(long cost, boolean isRecordedUnpaid, boolean hasPayments) {
    long due = cost - money.fromBalance();
    long received = money.received();
    long overpaid = money.overpayment(cost);
    boolean hasPayment = payments.first() != null;
    if (due > 0 && (isRecordedUnpaid || (hasPayment && money.providerPayments().isEmpty()))) {
      row.report(
          ImportProblem.ORDER_NOT_PAID.of(howToCorrectUnpaid(isRecordedUnpaid)),
          due,
          row.money(due));
      return due;
    }
    if (hasPayment && received >= 0 && received < due) {
      row.report(ImportProblem.UNDERPAID, due - received, compared(received, due));
      return due - received;
    }
    if (overpaid > 0) {
      row.report(ImportProblem.PAID_TWICE, overpaid, compared(cost + overpaid, cost));
    } else if (due > 0 && !hasPayment && hasPayments) {
      row.report(ImportProblem.ORDER_WITHOUT_PAYMENT, due, row.money(due));
    }
    return 0;
  }

  private String compared(long received, long due) {
    return row.money(received) + " instead of " + row.money(due);
  }

  /** Returns the number of returned units that the source shop records for each item. */
  long[] recordedReturns() {
    return items.stream().mapToLong(SourceOrderItem::returned).toArray();
  }

  /** Returns the order items as sold, before any refunds. */
  List<OrderItemRow> itemRows() {
    return itemRows;
  }

  private List<OrderItemRow> soldItems() {
    List<OrderItemRow> rows = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      SourceOrderItem item = items.get(i);
      ProductOptionRow option = item.option().row;
      long charge = bill.taxes().get(i);
      rows.add(
          new OrderItemRow(
              item.id(),
              row.id(),
              option.id(),
              item.unitPrice(),
              item.quantity(),
              bill.discounts().get(i),
              /* refunded= */ 0,
              /* restocked= */ 0,
              item.createdAt(),
              item.createdAt(),
              item.name() == null ? option.itemName() : item.name(),
              /* customerLimitId= */ null,
              charge == 0 ? null : (Long) charge,
              /* ownDiscount= */ null,
              /* shipped= */ null,
              /* returned= */ null));
    }
    return rows;
  }

  SourceRow row() {
    return row;
  }

  Instant date() {
    return row.time("order_date", "created_at");
  }

  List<SourceOrderItem> items() {
    return items;
  }

  AllocatedAmounts bill() {
    return bill;
  }

  OrderPaymentBreakdown money() {
    return money;
  }

  SourcePayments payments() {
    return payments;
  }

  OrderStatus status() {
    return status;
  }

  boolean isLive() {
    return status != OrderStatus.CANCELLED;
  }

  boolean wasPaid() {
    return status == OrderStatus.PAID || (!isLive() && !payments.received().isEmpty());
  }

  /**
   * Returns whether the order has a provider payment. For a paid order, any amount that the balance
   * did not cover counts as a provider payment.
   */
  boolean hasProviderPayment() {
    return status == OrderStatus.PAID
        ? bill.payment() > money.fromBalance()
        : !money.providerPayments().isEmpty() && (!isLive() || money.received() > 0);
  }

  /** Returns the amount refunded so far. */
  long refunded() {
    return status == OrderStatus.PAID ? money.refunded() : wasPaid() ? bill.payment() : 0;
  }

  /**
   * Returns the payment deadline from the payment row or the order row. Falls back to the order
   * date, so that an order without a deadline counts as expired.
   */
  Instant expiresAt() {
    SourceRow payment = payments.first();
    Instant end = payment == null ? null : payment.time("expires_at");
    return end == null ? row.time("expires_at", "order_date", "created_at") : end;
  }

  /**
   * Returns the shipping time, or null if the order was not shipped. If only the status indicates
   * shipping, returns the order's modification time.
   */
  @Nullable Instant shippedAt() {
    Instant time = row.time("shipped_at");
    if (time != null && time.isAfter(Instant.now())) {
      time = null; // a future time is only a planned shipping date
    }
    return time == null && status == OrderStatus.PAID && isShipped
        ? row.time("modified_at", "order_date", "created_at")
        : time;
  }
}
