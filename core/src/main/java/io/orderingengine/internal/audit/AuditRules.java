package io.orderingengine.internal.audit;

import io.orderingengine.audit.Drift;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.command.ledger.LedgerRows;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.ProviderPayment;
import io.orderingengine.internal.command.ledger.StoredLedger;
import io.orderingengine.internal.command.order.OrderFacts;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.CustomerLimitRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StockAdjustmentRow;
import java.util.List;
import java.util.stream.Stream;

/** The sums that must be equal, and what each row adds to them. */
final class AuditRules {
  final SumComparison balances = new SumComparison("number of balances of user");
  final SumComparison balance = new SumComparison("balance of user");
  final SumComparison spent = new SumComparison("money spent from the balance of user");
  final SumComparison stock = new SumComparison("stock of option");
  final SumComparison quantity = new SumComparison("quantity of coupon");
  final SumComparison uses = new SumComparison("number of uses of issued coupon");
  final SumComparison usedAt = new SumComparison("number of usage times of issued coupon");
  final SumComparison whole = new SumComparison("number of payments with items of order");
  final SumComparison total = new SumComparison("total of order");
  final SumComparison discount = new SumComparison("discount of order");
  final SumComparison payable = new SumComparison("payment amount of order");
  final SumComparison payment = new SumComparison("amount of the payment of order");
  final SumComparison status = new SumComparison("number of correct payment statuses of order");
  final SumComparison paidAt = new SumComparison("number of payment times of order");
  final SumComparison refunds = new SumComparison("refunds of order");
  final SumComparison toBalance = new SumComparison("amount refunded to the balance for order");
  final SumComparison outside = new SumComparison("money from outside of order");
  final SumComparison deducted = new SumComparison("refunds before the payment of order");
  final SumComparison owed = new SumComparison("pending refunds of order");
  final SumComparison uncovered =
      new SumComparison("pending refunds beyond their payment of order");
  final SumComparison reversals = new SumComparison("reversed money of order");
  final SumComparison limits = new SumComparison("units left in customer limit");

  private final List<SumComparison> all =
      List.of(
          balances, balance, spent, stock, quantity, uses, usedAt, whole, total, discount, payable,
          payment, status, paidAt, refunds, toBalance, outside, deducted, owed, uncovered,
          reversals, limits);

  /** Prepares the second pass; false if it is not needed, because everything adds up. */
  boolean look() {
    return all.stream().filter(SumComparison::look).count() > 0;
  }

  Stream<Drift> drifts() {
    return all.stream().flatMap(SumComparison::drifts);
  }

  void balance(BalanceRow row) {
    balances.actual(row.userId(), 1);
    balance.actual(row.userId(), row.balance());
  }

  /** A balance has the id of its user. */
  void history(BalanceHistoryRow row) {
    balance.expected(row.balanceId(), row.amount());
    if (row.transactionType() == BalanceEntryType.USE
        || row.transactionType() == BalanceEntryType.REFUND) {
      spent.actual(row.balanceId(), -row.amount());
    }
  }

  /** Units that came back from an order are counted with that order. */
  void adjustment(StockAdjustmentRow row) {
    stock.expected(row.productDetailId(), row.orderId() == null ? row.units() : 0);
  }

  void coupon(CouponRow row) {
    quantity.actual(row.id(), row.quantity());
    quantity.expected(row.id(), row.openingQuantity());
  }

  void issuedCoupon(IssuedCouponRow row) {
    long used = row.status() == IssuedCouponStatus.USED ? 1 : 0;
    quantity.expected(row.couponId(), -1);
    uses.actual(row.id(), used);
    usedAt.actual(row.id(), row.usedAt() == null ? 0 : 1);
    usedAt.expected(row.id(), used);
  }

  void limit(CustomerLimitRow row) {
    limits.actual(row.id(), row.unitsLeft());
    limits.expected(row.id(), row.mostUnits());
  }

  /** It says what went to the balance only if the order was paid outside the engine too. */
  void refund(RefundRow row) {
    refunds.actual(row.orderId(), row.amount());
    deducted.actual(row.orderId(), row.deductedAmount() == null ? 0 : row.deductedAmount());
    toBalance.actual(row.orderId(), row.balanceAmount() == null ? 0 : row.balanceAmount());
  }

  void outsidePayment(OutsidePaymentRow row) {
    outside.actual(row.orderId(), row.received());
  }

  void repayment(RepaymentRow row) {
    outside.actual(row.orderId(), row.failedAt() == null ? -row.amount() : 0);
  }

  void order(OrderRows rows) {
    OrderRow order = rows.order();
    long id = order.id();
    boolean isLive = order.status() != OrderStatus.CANCELLED;
    whole.actual(id, 1);
    total.actual(id, order.totalAmount());
    discount.actual(id, order.discountAmount());
    payable.actual(id, order.paymentAmount());
    payable.expected(id, order.totalAmount() - order.discountAmount());
    total.expected(id, order.feeAmount() == null ? 0 : order.feeAmount());
    for (OrderItemRow item : rows.items()) {
      long charge = item.charge() == null ? 0 : item.charge();
      total.expected(id, item.unitPrice() * item.quantity() + charge);
      discount.expected(id, item.discountShare());
      long taken = isLive ? item.quantity() : item.refunded();
      stock.expected(item.productDetailId(), item.restocked() - taken);
      if (item.customerLimitId() != null && isLive) {
        limits.expected(item.customerLimitId(), item.refunded() - item.quantity());
      }
    }
    var state = new OrderFacts(rows);
    refunds.expected(id, state.refunded());
    deducted.expected(id, state.deducted());
    toBalance.expected(id, rows.payment().reference() == null ? 0 : state.balanceRefunds());
    outside.expected(id, state.held());
    spent.expected(order.userId(), state.takenFromBalance());
    if (order.issuedCouponId() != null && isLive) {
      uses.expected(order.issuedCouponId(), 1);
    }
    payment(rows, state.paymentStatus());
  }

  private void payment(OrderRows rows, PaymentStatus fitting) {
    PaymentRow row = rows.payment();
    long id = row.orderId();
    payment.actual(id, row.amount());
    payment.expected(id, rows.order().paymentAmount());
    status.actual(id, row.status() == fitting ? 1 : 0);
    status.expected(id, 1);
    paidAt.actual(id, row.paidAt() == null ? 0 : 1);
    boolean isUnpaid = fitting == PaymentStatus.PENDING || fitting == PaymentStatus.CANCELLED;
    paidAt.expected(id, isUnpaid ? 0 : 1);
  }

  /** Recomputes a ledger: what its events add up to, and the refund that is owed. */
  void ledger(OrderRows rows, StoredLedger source) {
    long id = rows.order().id();
    var stored = new LedgerRows(rows, source, null);
    PaymentLedger ledger = stored.ledger();
    long refused = 0;
    for (ProviderPayment each : ledger.payments()) {
      long held = Math.max(0, each.held());
      refused += each.isRefused() ? held : 0;
      owed.actual(id, each.pending());
      uncovered.actual(id, Math.max(0, each.pending() - held));
      reversals.actual(id, stored.storedNetReversal(each));
      reversals.expected(id, each.netReversal());
    }
    owed.expected(id, refused + Math.max(0, ledger.held() - new OrderFacts(rows).entitled()));
  }
}
