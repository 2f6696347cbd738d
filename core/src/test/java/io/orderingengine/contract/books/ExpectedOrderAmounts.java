package io.orderingengine.contract.books;

import io.orderingengine.contract.books.ShopFacade.Call;
import io.orderingengine.contract.books.ShopFacade.Operation;
import io.orderingengine.report.Amounts;
import io.orderingengine.value.Money;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The expected balance payments and provider payments of one order, computed with the ledger's
 * formulas.
 */
final class ExpectedOrderAmounts {
  final ExpectedInvoice invoice;
  final Map<String, ExpectedPayment> payments = new LinkedHashMap<>();
  private final boolean sharesRefunds;
  ApiVersion api;
  boolean wasPaid;
  boolean isCancelled;

  /** The part of the price that is paid from the balance. */
  long paidFromBalance;

  /** The amount paid from the balance to cover chargebacks and double refunds. */
  long paidForChargebacks;

  /**
   * The total of the refunds that only lowered the amount due, because the order was still unpaid.
   */
  long deducted;

  ExpectedOrderAmounts(ExpectedInvoice invoice, boolean sharesRefunds, ApiVersion api) {
    this.api = api;
    this.invoice = invoice;
    this.sharesRefunds = sharesRefunds;
  }

  ExpectedPayment payment(String id) {
    return payments.computeIfAbsent(id, ExpectedPayment::new);
  }

  /**
   * Returns whether this model can predict a call's effect. It cannot predict three kinds of
   * payment event:
   *
   * <ul>
   *   <li>an event that arrives before its payment is received (only in schema version 6);
   *   <li>an event that version 6's repayments API matches to a refund by amount;
   *   <li>a refund event for a refund that was first recorded without a type.
   * </ul>
   */
  boolean canPredict(Call call) {
    if (call.payment() == null || call.verb() == Operation.RECEIVED) {
      return true;
    }
    ExpectedPayment payment =
        payments.getOrDefault(call.payment(), new ExpectedPayment(call.payment()));
    boolean isRetyped =
        call.verb() == Operation.REFUNDED && payment.untyped.contains(call.reference());
    boolean isMatched = api == ApiVersion.REPAYMENTS && (payment.sentWithoutId > 0 || owed() > 0);
    return !isRetyped && !isMatched && (!api.isVersion6() || payment.received > 0);
  }

  /**
   * Marks all owed refunds as sent, because an application without refund tracking sends them
   * immediately.
   */
  void assumeRefundsSent() {
    payments.values().forEach(payment -> payment.sentWithoutId += owed());
  }

  long netPayments() {
    return payments.values().stream().mapToLong(ExpectedPayment::held).sum();
  }

  private long chargebacks() {
    return payments.values().stream().mapToLong(ExpectedPayment::chargebacks).sum();
  }

  /** Returns the chargebacks, plus the manual refunds that the provider has made too. */
  long debts() {
    long manual =
        payments.values().stream().mapToLong(each -> each.sum(Operation.REFUND_MANUALLY)).sum();
    return chargebacks() + Math.min(manual, Math.max(0, -netPayments() - chargebacks()));
  }

  /** Returns whether a paid order has an amount due and a chargeback. */
  boolean isReversed() {
    return due() > 0 && (api.isVersion6() || chargebacks() > 0);
  }

  /** Returns the part of the amount due that is the unpaid price. */
  long unpaidPrice() {
    return wasPaid || isCancelled ? 0 : Math.min(due(), expected());
  }

  private long providersShareOfRefunds() {
    long refunded = invoice.refunded();
    long part = invoice.amount() - paidFromBalance;
    return sharesRefunds && refunded > deducted
        ? deducted + (refunded - deducted) * (part - deducted) / (invoice.amount() - deducted)
        : Math.min(refunded, part);
  }

  /** Returns how much of the provider payments the shop is entitled to keep. */
  long expected() {
    return (isCancelled ? 0 : invoice.amount() - paidFromBalance - providersShareOfRefunds())
        - paidForChargebacks;
  }

  /** Returns whether no unit and no price is left, and all that was received were points. */
  boolean isUndone() {
    return api == ApiVersion.CURRENT
        && invoice.sum(ExpectedInvoice.Item::left) == 0
        && invoice.refunded() == invoice.amount()
        && invoice.amount() - deducted == paidFromBalance;
  }

  long owed() {
    return Math.max(0, netPayments() - expected());
  }

  /**
   * Returns the amount due. In schema version 6, a refund made in the provider's dashboard also
   * increases the amount due.
   */
  long due() {
    long shortfall = Math.max(0, expected() - netPayments());
    return wasPaid && !api.isVersion6()
        ? Math.min(shortfall, Math.max(0, debts() - paidForChargebacks))
        : shortfall;
  }

  /** Refunds balance payments that are no longer needed to cover a chargeback. */
  void release() {
    long beyondChargebacks = wasPaid && !api.isVersion6() ? paidForChargebacks - debts() : 0;
    paidForChargebacks -= Math.min(paidForChargebacks, Math.max(owed(), beyondChargebacks));
  }

  Amounts held() {
    long pointsLeft =
        isCancelled ? 0 : paidFromBalance - invoice.refunded() + providersShareOfRefunds();
    return new Amounts(
        Money.of(pointsLeft + paidForChargebacks),
        Money.of(Math.min(netPayments(), Math.max(0, expected()))));
  }
}
