package com.example.manual;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** A fake provider. Its presence makes the starter publish the refund metrics. */
@Component
class CardRefunds implements RefundHandler {
  final List<PaymentEvent> refunds = new CopyOnWriteArrayList<>();

  @Override
  public String refund(RefundRequest request) {
    String refundId = "re_" + request.key();
    refunds.add(PaymentEvent.refunded(request.paymentId(), refundId, request.amount()));
    return refundId;
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) {
    return Optional.of(refunds.stream().filter(e -> e.paymentId().equals(paymentId)).toList());
  }
}
