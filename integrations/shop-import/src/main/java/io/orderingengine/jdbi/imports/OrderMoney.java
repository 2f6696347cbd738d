package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.BalanceCopy.Hint;
import io.orderingengine.jdbi.imports.Survey.Refunded;
import io.orderingengine.jdbi.imports.Vocabulary.Source;
import io.orderingengine.order.OrderStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Works out where an order's money came from and how much was refunded. The balance entries give
 * the part paid from the balance; payment rows may duplicate that part or add to it. The remainder
 * is what the engine can still refund.
 */
final class OrderMoney {
  private final OldRow order;
  private final OldPayments payments;
  private final boolean isPaid;
  private long used;
  private final long returned;
  private final List<OldRow> outside = new ArrayList<>();

  /** Payments that either came from outside or duplicate a balance entry. */
  private final List<OldRow> doubtful = new ArrayList<>();

  /** The amount that was refunded because it had been paid twice. */
  private long settled;

  private long keptFromBalance;
  private long refunded;

  /**
   * @param said the status that the shop gives the order, or null
   */
  OrderMoney(
      OldRow order,
      OldPayments payments,
      BalanceCopy balance,
      @Nullable OrderStatus said,
      Vocabulary.Reader words) {
    this.order = order;
    this.payments = payments;
    isPaid = said == OrderStatus.PAID;
    if (balance.used(order.id()) == 0) {
      claimEntries(balance, said, words);
    }
    if (balance.returned(order.id()) == 0 && said == OrderStatus.CANCELLED) {
      balance.claimRefund(order);
    }
    used = balance.used(order.id());
    returned = balance.returned(order.id());
    for (OldRow payment : payments.received()) {
      if (!repeatsBalance(payment, words)) {
        outside.add(payment);
      }
    }
  }

  /** Finds this order's balance entries among those that name no order. */
  private void claimEntries(
      BalanceCopy balance, @Nullable OrderStatus said, Vocabulary.Reader words) {
    for (OldRow payment : payments.received()) {
      Instant paidAt = payment.time("paid_at");
      balance.claimUse(order, payments.amount(payment), paidAt, hint(payment, words));
    }
    long points = order.amount("balance_amount");
    if (balance.used(order.id()) == 0 && points > 0) {
      balance.claimUse(order, points, null, Hint.BALANCE);
    } else if (payments.first() == null && said == OrderStatus.PAID) {
      balance.claimUse(order, order.amount("payment_amount"), null, Hint.NONE);
    }
  }

  private Hint hint(OldRow payment, Vocabulary.Reader words) {
    OldRow row = payment.has("method") ? payment : order;
    Source source = words.meaning(row, "method", Source.class);
    if (source != null || (row.has("method") && words.knowsAll(Source.class))) {
      return source == Source.BALANCE ? Hint.BALANCE : Hint.OUTSIDE;
    }
    return payment.has("reference") ? Hint.REFERENCE : Hint.NONE;
  }

  /** Whether a payment row only duplicates a payment from the balance. */
  private boolean repeatsBalance(OldRow payment, Vocabulary.Reader words) {
    Source source = words.meaning(payment, "method", Source.class);
    boolean isSame = source == null && used > 0 && payments.amount(payment) == used;
    if (isSame && payment.has("reference")) {
      doubtful.add(payment);
    }
    return source == Source.BALANCE || (isSame && !payment.has("reference"));
  }

  /** Returns the sum of the payments that are duplicates if the balance paid the whole order. */
  long doubtful() {
    return doubtful.stream().mapToLong(payments::amount).sum();
  }

  /**
   * Uses the order's cost to resolve the doubtful payments, and looks for a balance entry that
   * covers any shortfall. An overpayment that was refunded counts as settled.
   */
  void setCost(long cost, BalanceCopy balance) {
    if (cost == used) {
      outside.removeAll(doubtful);
    }
    if (isPaid && !outside.isEmpty() && received() >= 0) {
      Instant paidAt = outside.get(0).time("paid_at");
      balance.claimUse(order, cost - used - received(), paidAt, Hint.NONE);
      used = balance.used(order.id());
    }
    long tooMuch = Math.max(0, used + received() - cost);
    settled = Math.min(tooMuch, backOutside());
    long came = Math.max(isPaid ? cost : 0, used + Math.max(0, received()));
    long left = came - returned - backOutside();
    Instant at = order.time("order_date", "created_at");
    balance.addPaid(new Refunded(order.id(), at, left, order.amount("refunded_amount")));
  }

  /**
   * Returns the amount refunded outside. A refunded payment row that only duplicates a refund to
   * the balance does not count.
   */
  private long backOutside() {
    return outside.isEmpty() && returned > 0 ? 0 : payments.refunded() - settled;
  }

  /** Returns the amount that the order took from the balance. */
  long fromBalance() {
    return used;
  }

  /** Returns the overpayment that was not refunded. */
  long tooMuch(long cost) {
    return Math.max(0, used + received() - settled - cost);
  }

  /** The payments that came from outside. */
  List<OldRow> outside() {
    return outside;
  }

  /** Returns the amount received from outside, or -1 if a payment has no amount. */
  long received() {
    return outside.stream().allMatch(payment -> payment.has("amount"))
        ? outside.stream().mapToLong(payment -> payment.amount("amount")).sum()
        : -1;
  }

  /** Returns all money received for an order that is or may be paid, or -1 if unknown. */
  long allReceived() {
    boolean mayBePaid = isPaid || order.isMuted();
    return mayBePaid && !payments.received().isEmpty() && received() >= 0 ? used + received() : -1;
  }

  /** Settles an unpaid order, which keeps the amount paid from the balance so far. */
  void settleUnpaid() {
    keptFromBalance = used - returned;
  }

  /** Reports a question if a cancelled order's money does not seem to have been refunded. */
  void settleCancelled(long cost) {
    long in = outside.isEmpty() ? 0 : received() < 0 ? cost - used : received();
    long left = used - returned + Math.max(0, in - payments.refunded());
    if (left > 0 && order.amount("refunded_amount") < left) {
      order.report(Problem.PAYMENT_KEPT, left, order.money(left));
    }
  }

  /**
   * Works out how much of a paid order was refunded. Refunds count against the outside payment
   * first. Two refunds of the same amount may be one refund that was recorded twice.
   *
   * @param isReturned whether the shop's status says that something was refunded
   * @param ofUnits the value of the units that the shop records as returned
   */
  void settlePaid(long cost, boolean isReturned, long ofUnits) {
    long told = order.amount("refunded_amount");
    long outside = backOutside();
    boolean isTold = told > 0 && payments.isImplied();
    long twice = isTold ? 0 : payments.repeated() + (outside == returned ? returned : 0);
    long known = isTold ? told : outside + returned + payments.repeated();
    long sure = known - twice;
    boolean isUnclear = known + told + ofUnits == 0 && (isReturned || payments.isUnclear());
    refunded = Math.min(cost, isUnclear ? cost : Math.max(known, told));
    if (sure > cost || (told == 0 ? refunded > sure : known > 0 && told != known)) {
      order.report(
          Problem.REFUND_UNCLEAR,
          Math.max(0, refunded - sure),
          order.money(sure) + " for sure, of " + order.money(cost));
    }
    if (refunded > 0 && ofUnits > refunded) {
      order.report(Problem.RETURNED_FOR_LESS, ofUnits - refunded, order.money(refunded));
    }
    refunded = Math.max(refunded, ofUnits);
    long paidOutside = Math.max(0, cost - used);
    long others = Math.max(0, refunded - known - Math.max(0, paidOutside - backOutside()));
    keptFromBalance = Math.max(0, Math.min(cost, used) - returned - others);
  }

  /** Returns the amount from the balance that the shop still holds. */
  long keptFromBalance() {
    return keptFromBalance;
  }

  /** Returns the refunded amount of a paid order. */
  long refunded() {
    return refunded;
  }
}
