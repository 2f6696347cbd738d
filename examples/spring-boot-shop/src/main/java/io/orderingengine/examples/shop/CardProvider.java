package io.orderingengine.examples.shop;

import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.time.Duration;
import org.springframework.stereotype.Component;

/**
 * Imitates a payment provider that knows one good card. A real one is called over the network, and
 * never charges or refunds twice under the same key.
 */
@Component
final class CardProvider implements RefundHandler {
  private static final String GOOD_CARD = "4242";
  private static final String PAYMENT = "card-payment-";

  /** The card was declined, so nothing was paid. */
  static final class CardDeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Charges a card, and returns the reference of the payment. */
  String charge(String card, Money amount, String key) {
    if (!card.equals(GOOD_CARD)) {
      throw new CardDeclinedException();
    }
    return PAYMENT + key;
  }

  /** Returns money to a card. The starter calls this after an order was cancelled, for example. */
  @Override
  public String refund(RefundRequest request) {
    if (!request.paymentId().startsWith(PAYMENT)) {
      throw new IllegalArgumentException("no such payment: " + request.paymentId());
    }
    return "card-refund-" + request.key();
  }

  @Override
  public Duration keyLifetime() {
    return Duration.ofDays(1);
  }
}
