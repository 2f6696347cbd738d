package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.value.Money;
import java.util.List;

/**
 * The money that has moved between a customer and the shop for one order.
 *
 * @param hasPayments whether a card payment or a transfer was ever recorded
 * @param isCorrected whether staff have corrected a transfer
 * @param received the card payments and transfers, after corrections and chargebacks
 * @param toCredit the refunds to the customer's store credit
 * @param toCard the refunds that have left for her card or bank account
 * @param pending the refunds that have not left yet
 */
public record PaymentSummary(
    boolean hasPayments,
    boolean isCorrected,
    Money received,
    Money toCredit,
    Money toCard,
    Money pending) {

  /** Adds up an order's history. */
  static PaymentSummary of(List<OrderHistoryEntry> history, Money pending) {
    Money paid = Money.ZERO;
    Money corrected = Money.ZERO;
    Money reversed = Money.ZERO;
    Money credit = Money.ZERO;
    Money card = Money.ZERO;
    for (OrderHistoryEntry entry : history) {
      switch (entry.type()) {
        case PAYMENT_RECEIVED, PAID, TOPPED_UP ->
            paid = entry.paymentId() == null ? paid : paid.plus(entry.amount());
        case PAYMENT_CORRECTED -> corrected = corrected.plus(entry.amount());
        case CHARGED_BACK -> reversed = reversed.plus(entry.amount());
        case REINSTATED -> reversed = reversed.minus(entry.amount());
        case REFUNDED, CANCELLED, EXPIRED -> credit = credit.minus(entry.balanceChange());
        case STORE_CREDIT -> credit = credit.plus(entry.amount());
        case STORE_CREDIT_WITHDRAWN -> credit = credit.minus(entry.amount());
        case REFUND_SENT, REFUND_PAID_MANUALLY -> card = card.plus(entry.amount());
        case REFUND_FAILED -> card = card.minus(entry.amount());
        default -> {}
      }
    }
    Money received = paid.minus(corrected).minus(reversed);
    return new PaymentSummary(
        paid.isPositive(), corrected.isPositive(), received, credit, card, pending);
  }
}
