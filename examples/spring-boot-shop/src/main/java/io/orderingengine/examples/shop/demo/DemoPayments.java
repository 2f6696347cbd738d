package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.demo.FakeProvider.Payment;
import io.orderingengine.examples.shop.demo.FakeProvider.Status;
import io.orderingengine.examples.shop.payment.PaymentProvider;
import io.orderingengine.examples.shop.storefront.MyOrders;
import io.orderingengine.order.Order;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/**
 * The shop's side of the {@link FakeProvider}: an open payment, a webhook, a closer and a refund
 * handler, as docs/integrations/providers.md describes them.
 */
@Component
@Primary
final class DemoPayments implements PaymentProvider, PaymentCloser, RefundHandler {
  private final OrderingEngine engine;
  private final FakeProvider provider = new FakeProvider(this::webhook);

  DemoPayments(OrderingEngine engine) {
    this.engine = engine;
  }

  FakeProvider provider() {
    return provider;
  }

  @Override
  public Optional<String> paymentPage(Order order, String orderPage) {
    return open(order).map(id -> "/demo/payments/" + id);
  }

  /** Pays without the payment page. Returns false if the card is declined. */
  boolean pay(Order order, String card) {
    return open(order).map(id -> provider.submit(id, card)).orElse(true);
  }

  /** Returns the id of a payment that the customer can submit. */
  private Optional<String> open(Order order) {
    Order current = order;
    for (String id : engine.payments().openPayments(order.id())) {
      Money due = current.toPay();
      if (provider.find(id).filter(payment -> !payment.amount().equals(due)).isPresent()) {
        provider.cancel(id); // has no effect once the customer has submitted it
      }
      Status status = provider.status(id);
      if (status == Status.OPEN || status == Status.PROCESSING) {
        return status == Status.OPEN ? Optional.of(id) : Optional.empty();
      }
      if (status == Status.PAID) {
        current = webhook(id); // in case it was lost; a duplicate changes nothing
      } else if (status == Status.CANCELLED) {
        engine.payments().close(order.id(), id).orElseThrow();
      }
    }
    return MyOrders.mayPay(current) ? begin(current) : Optional.empty();
  }

  /**
   * Records the payment before the customer can submit it. Concurrent clicks share the key. An
   * order that a correction has reopened has another version, and so gets another payment.
   */
  private Optional<String> begin(Order order) {
    String id = provider.begin(order.id(), order.toPay(), order.id() + "-" + order.version());
    Order current = engine.payments().open(order.id(), id).orElseThrow();
    boolean isPayable = MyOrders.mayPay(current) && provider.status(id) == Status.OPEN;
    return isPayable ? Optional.of(id) : Optional.empty();
  }

  private Order webhook(String id) {
    Payment payment = provider.find(id).orElseThrow();
    PaymentEvent received = PaymentEvent.received(id, payment.amount());
    return engine.payments().record(payment.order(), received).orElseThrow();
  }

  @Override
  public CloseResult close(CloseRequest request) {
    String id = request.paymentId();
    provider.cancel(id);
    Payment payment = provider.find(id).orElse(null);
    if (payment == null) { // the fake provider loses its payments at a restart
      return CloseResult.cancelled();
    }
    return switch (payment.status()) {
      case PAID -> CloseResult.paid(List.of(PaymentEvent.received(id, payment.amount())));
      case PROCESSING, OPEN -> CloseResult.inProgress(Duration.ofMinutes(1));
      case CANCELLED -> CloseResult.cancelled();
    };
  }

  @Override
  public String refund(RefundRequest request) {
    if (!request.paymentId().startsWith(FakeProvider.ID_PREFIX)) {
      throw new UnknownPaymentException(request.paymentId());
    }
    return "card-refund-" + request.key();
  }

  @Override
  public Duration keyLifetime() {
    return Duration.ofDays(1);
  }
}
