package io.orderingengine.examples.shop;

import io.orderingengine.examples.shop.storefront.CardProvider;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * A fake payment provider that accepts only one card number. A real provider would be called over
 * the network, and would use the idempotency key to prevent duplicate charges and refunds.
 */
@Component
final class DemoCardProvider implements CardProvider, RefundHandler {
  private static final String GOOD_CARD = "4242";
  private static final String PAYMENT = "card-payment-";

  /** Thrown when a card is declined. Nothing was charged. */
  static final class CardDeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Charges a card, and returns the payment id. */
  String charge(String card, Money amount, String key) {
    return tryCharge(card, amount, key).orElseThrow(CardDeclinedException::new);
  }

  @Override
  public Optional<String> tryCharge(String card, Money amount, String key) {
    return card.equals(GOOD_CARD) ? Optional.of(PAYMENT + key) : Optional.empty();
  }

  /**
   * Refunds a card payment. The starter calls this method, for example after an order is cancelled.
   */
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
