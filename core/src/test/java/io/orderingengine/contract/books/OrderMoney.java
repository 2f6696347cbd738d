package io.orderingengine.contract.books;

import io.orderingengine.contract.books.Shop.Call;
import io.orderingengine.contract.books.Shop.Verb;
import io.orderingengine.report.Amounts;
import io.orderingengine.value.Money;
import java.util.LinkedHashMap;
import java.util.Map;

/** Who has paid how much of one order, by the formulas of the payment ledger. */
final class OrderMoney {
  final Invoice invoice;
  final Map<String, PaymentBook> payments = new LinkedHashMap<>();
  private final boolean sharesRefunds;
  Api api;
  boolean wasPaid;
  boolean isCancelled;

  /** The part of the price that the balance pays. */
  long points;

  /** What the balance has paid after chargebacks. */
  long settled;

  /** The refunds that lowered the amount due before the order was paid. */
  long deducted;

  OrderMoney(Invoice invoice, boolean sharesRefunds, Api api) {
    this.api = api;
    this.invoice = invoice;
    this.sharesRefunds = sharesRefunds;
  }

  PaymentBook payment(String id) {
    return payments.computeIfAbsent(id, PaymentBook::new);
  }

  /**
   * Excludes the events whose rules the books lack: early events in version 6, reports that the
   * deprecated calls match by amount, and a typed report of an untyped refund.
   */
  boolean canBook(Call call) {
    if (call.payment() == null || call.verb() == Verb.RECEIVED) {
      return true;
    }
    PaymentBook payment = payments.getOrDefault(call.payment(), new PaymentBook(call.payment()));
    boolean isRetyped = call.verb() == Verb.REFUNDED && payment.untyped.contains(call.reference());
    boolean isMatched = api == Api.REPAYMENTS && (payment.unnamed > 0 || owed() > 0);
    return !isRetyped && !isMatched && (api == Api.CURRENT || payment.received > 0);
  }

  /** Without refund tracking, the application sends each refund at once. */
  void assumeRefundsSent() {
    payments.values().forEach(payment -> payment.unnamed += owed());
  }

  long netPayments() {
    return payments.values().stream().mapToLong(PaymentBook::held).sum();
  }

  private long takenBack() {
    return payments.values().stream().mapToLong(PaymentBook::takenBack).sum();
  }

  boolean hasChargeback() {
    return payments.values().stream().anyMatch(PaymentBook::hasChargeback);
  }

  private long providersShareOfRefunds() {
    long refunded = invoice.refunded();
    long part = invoice.amount() - points;
    return sharesRefunds && refunded > deducted
        ? deducted + (refunded - deducted) * (part - deducted) / (invoice.amount() - deducted)
        : Math.min(refunded, part);
  }

  /** Returns the provider money that the shop may keep. */
  long expected() {
    return (isCancelled ? 0 : invoice.amount() - points - providersShareOfRefunds()) - settled;
  }

  long owed() {
    return Math.max(0, netPayments() - expected());
  }

  /** In version 6, a refund in the provider's dashboard was a debt. */
  long due() {
    long shortfall = Math.max(0, expected() - netPayments());
    return wasPaid && api == Api.CURRENT
        ? Math.min(shortfall, Math.max(0, takenBack() - settled))
        : shortfall;
  }

  /** Gives back what the balance has paid for a chargeback, once it is no longer needed. */
  void release() {
    long beyondChargebacks = api == Api.CURRENT ? settled - takenBack() : 0;
    settled -= Math.min(settled, Math.max(owed(), beyondChargebacks));
  }

  Amounts held() {
    long pointsLeft = isCancelled ? 0 : points - invoice.refunded() + providersShareOfRefunds();
    return new Amounts(
        Money.of(pointsLeft + settled), Money.of(Math.min(netPayments(), Math.max(0, expected()))));
  }
}
