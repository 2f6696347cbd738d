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
 * An order of an existing shop, reconstructed from its items, payments and balance entries.
 * Contradictions between them are reported as questions.
 */
final class OldOrder {
  private final OldRow row;
  private final List<OldItem> items;
  private final OldPayments payments;
  private final OrderMoney money;
  private final OldBill bill;
  private final List<OrderItemRow> itemRows;
  private final OrderStatus status;
  private final boolean isShipped;

  OldOrder(
      OldRow row,
      List<OldRow> items,
      List<OldRow> payments,
      BalanceCopy balance,
      IssuedCouponCopy coupons,
      Vocabulary.Reader words,
      Survey survey,
      CatalogCopy catalog,
      NewIds ids) {
    this.row = row;
    List<OldItem> known =
        items.stream()
            .map(item -> OldItem.of(item, date(), catalog, ids))
            .filter(Objects::nonNull)
            .toList();
    this.items = known.isEmpty() ? List.of(OldItem.unknown(row, date(), catalog, ids)) : known;
    this.payments = OldPayments.of(row, payments, words);
    PaymentStatus toldPayment = words.read(row, "payment_status", PaymentStatus.class);
    OrderStatus said = said(toldPayment, words);
    isShipped = words.isShipped(row);
    if (payments.stream().anyMatch(OldRow::isMuted)) {
      row.mute();
    }
    money = new OrderMoney(row, this.payments, balance, said, words);
    if (!balance.isClear(row)) {
      row.mute();
    }
    long goods = this.items.stream().mapToLong(OldItem::price).sum();
    OldAmounts amounts =
        OldAmounts.of(row, this.items, money, coupons.discount(row.id("issued_coupon_id"), goods));
    boolean isOver = known.isEmpty() || said == OrderStatus.CANCELLED || !balance.isClear(row);
    OldBill billed = survey.bill(row, amounts, isOver);
    long cost = billed.payment();
    money.setCost(cost, balance);
    status = said == OrderStatus.CANCELLED ? said : status(said, cost);
    boolean isToldUnpaid =
        said == OrderStatus.PAID
            && (toldPayment == PaymentStatus.PENDING || toldPayment == PaymentStatus.CANCELLED);
    long missing =
        status == OrderStatus.PAID ? missing(cost, isToldUnpaid, survey.hasPayments()) : 0;
    bill = missing == 0 ? billed : survey.bill(amounts, cost - missing);
    itemRows = soldItems();
    if (status == OrderStatus.PAID) {
      boolean isReturned =
          toldPayment == PaymentStatus.REFUNDED
              || toldPayment == PaymentStatus.PARTLY_REFUNDED
              || words.meaning(row, "status", PaymentStatus.class) == PaymentStatus.PARTLY_REFUNDED;
      money.settlePaid(bill.payment(), isReturned, ReturnedUnits.value(itemRows, namedReturns()));
    } else if (status == OrderStatus.CANCELLED) {
      money.settleCancelled(bill.payment());
    } else {
      money.settleUnpaid();
    }
  }

  /**
   * Returns the status according to the shop. An order without payment rows counts as paid if its
   * own columns say so.
   */
  private @Nullable OrderStatus said(@Nullable PaymentStatus toldPayment, Vocabulary.Reader words) {
    OrderStatus said = words.read(row, "status", OrderStatus.class);
    if (!row.has("status")) {
      row.report(Problem.ORDER_WITHOUT_STATUS);
    }
    boolean isPaid = toldPayment == PaymentStatus.PAID || row.time("paid_at") != null;
    boolean isOpen = said == null || said == OrderStatus.PLACED;
    if (!isOpen || !isPaid || payments.first() != null) {
      return said;
    }
    row.report(Problem.ORDER_PAID);
    return OrderStatus.PAID;
  }

  /** Derives the status from the money received, unless the shop marks the order as paid. */
  private OrderStatus status(@Nullable OrderStatus said, long cost) {
    long due = cost - money.fromBalance();
    long received = money.received();
    long back = payments.refunded();
    boolean isThere =
        money.outside().isEmpty() ? due == 0 && cost > 0 : received < 0 || received >= due;
    boolean isReturned = back > 0 && back >= due && received - back < due;
    if (said == OrderStatus.PAID || (isThere && !isReturned)) {
      if (said != OrderStatus.PAID) {
        row.report(Problem.ORDER_PAID);
      }
      return OrderStatus.PAID;
    }
    if (isThere && back >= received) {
      row.report(Problem.ORDER_REFUNDED);
      return OrderStatus.CANCELLED;
    }
    if (received > back) {
      row.report(Problem.PARTLY_PAID, received - back, compared(received - back, due));
    }
    return OrderStatus.PLACED;
  }

  /**
   * Returns how much of a paid order's outside payment never arrived, and reports any mismatch. The
   * missing amount becomes a discount.
   */
  private long missing(long cost, boolean isToldUnpaid, boolean hasPayments) {
    long due = cost - money.fromBalance();
    long received = money.received();
    long tooMuch = money.tooMuch(cost);
    boolean hasPayment = payments.first() != null;
    if (due > 0 && (isToldUnpaid || (hasPayment && money.outside().isEmpty()))) {
      row.report(Problem.ORDER_NOT_PAID, due, row.money(due));
      return due;
    }
    if (hasPayment && received >= 0 && received < due) {
      row.report(Problem.UNDERPAID, due - received, compared(received, due));
      return due - received;
    }
    if (tooMuch > 0) {
      row.report(Problem.PAID_TWICE, tooMuch, compared(cost + tooMuch, cost));
    } else if (due > 0 && !hasPayment && hasPayments) {
      row.report(Problem.ORDER_WITHOUT_PAYMENT, due, row.money(due));
    }
    return 0;
  }

  private String compared(long received, long due) {
    return row.money(received) + " instead of " + row.money(due);
  }

  /** Returns the returned units of each item, as far as the shop records them. */
  long[] namedReturns() {
    return items.stream().mapToLong(OldItem::returned).toArray();
  }

  /** The items as they were sold. */
  List<OrderItemRow> itemRows() {
    return itemRows;
  }

  private List<OrderItemRow> soldItems() {
    List<OrderItemRow> rows = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      OldItem item = items.get(i);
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
              0,
              0,
              item.createdAt(),
              item.createdAt(),
              item.name() == null ? option.itemName() : item.name(),
              null,
              charge == 0 ? null : (Long) charge,
              /* ownDiscount= */ null,
              /* shipped= */ null,
              /* returned= */ null));
    }
    return rows;
  }

  OldRow row() {
    return row;
  }

  Instant date() {
    return row.time("order_date", "created_at");
  }

  List<OldItem> items() {
    return items;
  }

  OldBill bill() {
    return bill;
  }

  OrderMoney money() {
    return money;
  }

  OldPayments payments() {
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

  /** Whether money was received from outside, or must have been because the order is paid. */
  boolean isPaidOutside() {
    return status == OrderStatus.PAID
        ? bill.payment() > money.fromBalance()
        : !money.outside().isEmpty() && (!isLive() || money.received() > 0);
  }

  /** Returns the amount refunded so far. */
  long refunded() {
    return status == OrderStatus.PAID ? money.refunded() : wasPaid() ? bill.payment() : 0;
  }

  /**
   * Returns the payment deadline from the payment or the order. Without one, returns the order
   * date, so the order has already expired.
   */
  Instant expiresAt() {
    OldRow payment = payments.first();
    Instant end = payment == null ? null : payment.time("expires_at");
    return end == null ? row.time("expires_at", "order_date", "created_at") : end;
  }

  /**
   * Returns when the order was shipped, or null. If only its status says that it was shipped,
   * returns the time of its last change.
   */
  @Nullable Instant shippedAt() {
    Instant time = row.time("shipped_at");
    if (time != null && time.isAfter(Instant.now())) {
      time = null; // it is only planned
    }
    return time == null && status == OrderStatus.PAID && isShipped
        ? row.time("modified_at", "order_date", "created_at")
        : time;
  }
}
