package io.orderingengine.contract.books.trade;

import io.orderingengine.payment.PaymentEvent;
import java.util.ArrayList;
import java.util.List;

/** One card payment in {@link RandomTrade}, as the provider sees it. */
public final class TradedCard {
  public final String id;

  /** The provider's refunds that have not failed. */
  public final List<PaymentEvent> refunds = new ArrayList<>();

  public long received;
  public long disputed;

  public TradedCard(String id) {
    this.id = id;
  }

  long refundable() {
    return received - refunds.stream().mapToLong(refund -> refund.amount().amount()).sum();
  }

  public long held() {
    return refundable() - disputed;
  }
}
