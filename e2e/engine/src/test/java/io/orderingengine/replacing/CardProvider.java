package io.orderingengine.replacing;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A payment provider that ignores idempotency keys, so that a second request refunds twice. */
final class CardProvider implements RefundHandler, PaymentCloser {
  final List<Card> cards = new CopyOnWriteArrayList<>();
  final List<Map.Entry<OrderId, PaymentEvent>> refunds = new CopyOnWriteArrayList<>();

  /** A card payment. Its amount is zero until the customer completes it. */
  static final class Card {
    final String id;
    final BookedOrder order;
    volatile long amount;
    volatile boolean isClosed;
    private boolean isBooked;

    Card(String id, BookedOrder order) {
      this.id = id;
      this.order = order;
    }

    PaymentEvent receipt() {
      return PaymentEvent.received(id, Money.of(amount));
    }

    /** Enters a completed payment into the books, once. */
    void book() {
      if (amount > 0 && !isBooked) {
        isBooked = true;
        order.receive(amount);
      }
    }
  }

  Card begin(BookedOrder order) {
    var card = new Card("card-" + cards.size(), order);
    cards.add(card);
    return card;
  }

  long refunded(OrderId order) {
    return refunds.stream()
        .filter(refund -> refund.getKey().equals(order))
        .mapToLong(refund -> refund.getValue().amount().amount())
        .sum();
  }

  @Override
  public String refund(RefundRequest request) {
    String id = "refund-" + refunds.size();
    PaymentEvent event = PaymentEvent.refunded(request.paymentId(), id, request.amount());
    refunds.add(Map.entry(request.orderId(), event));
    return id;
  }

  @Override
  public CloseResult close(CloseRequest request) {
    Card card =
        cards.stream().filter(each -> each.id.equals(request.paymentId())).findAny().orElseThrow();
    card.isClosed = true;
    return card.amount == 0 ? CloseResult.cancelled() : CloseResult.paid(List.of(card.receipt()));
  }
}
