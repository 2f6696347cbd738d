package io.orderingengine.contract.books;

import io.orderingengine.payment.PaymentEvent;
import java.util.ArrayList;
import java.util.List;

/** One card payment in {@link RandomTrade}, as the provider sees it. */
final class TradedCard {
  final String id;

  /** The provider's refunds that have not failed. */
  final List<PaymentEvent> refunds = new ArrayList<>();

  long received;
  long disputed;

  TradedCard(String id) {
    this.id = id;
  }

  long refundable() {
    return received - refunds.stream().mapToLong(refund -> refund.amount().amount()).sum();
  }

  long held() {
    return refundable() - disputed;
  }
}
