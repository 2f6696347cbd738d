package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/**
 * Demonstrates card payments. The provider's webhook may arrive twice, or after the customer has
 * cancelled. Maintenance sends the resulting refund, and does not refund twice after a lost
 * response.
 */
public final class CardPaymentMain {
  private CardPaymentMain() {}

  public static void main(String[] args) {
    // The engine logs the failure below as a warning. This format omits the stack trace.
    System.setProperty("java.util.logging.SimpleFormatter.format", "  engine log: %5$s%n");
    SettableClock clock = SettableClock.at(Instant.parse("2030-06-01T12:00:00Z"));
    var provider = new Provider();
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .store(InMemoryStore.create())
            .clock(clock)
            .refundHandler(provider)
            .build()) {
      User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();
      NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), 5);
      Checkout cart =
          Checkout.by(ada.id())
              .item(engine.catalog().add(mugs).orElseThrow().option("red").id(), 1);

      Order order = engine.orders().place(cart).orElseThrow();
      webhook(engine, "payment webhook:            ", order, "charge-1");
      webhook(engine, "duplicate webhook:          ", order, "charge-1");

      Order cancelled = engine.orders().place(cart).orElseThrow();
      engine.orders().cancel(cancelled.id()).orElseThrow();
      webhook(engine, "webhook after cancellation: ", cancelled, "charge-2");
      webhook(engine, "duplicate webhook:          ", cancelled, "charge-2");

      for (int run = 1; run <= 2; run++) {
        System.out.println("maintenance run " + run + ":");
        engine.maintenance().runOnce(); // a real shop would call start() instead
        clock.advance(provider.lease()); // a failed refund is retried only after its lease expires
      }
    }
  }

  /** Records a payment. Any amount that is not due becomes a pending refund. */
  private static void webhook(OrderingEngine engine, String label, Order order, String paymentId) {
    PaymentEvent received = PaymentEvent.received(paymentId, Money.of(4_000));
    Order now = engine.payments().record(order.id(), received).orElseThrow();
    System.out.println(label + "order is " + now.state());
  }

  /** A fake payment provider whose first response is lost. */
  private static final class Provider implements RefundHandler {
    private final Set<String> keys = new HashSet<>();

    @Override
    public String refund(RefundRequest request) throws IOException {
      if (keys.add(request.key())) {
        System.out.println(
            "  provider: refunded " + request.amount() + " of " + request.paymentId());
        System.out.println("  provider: the response is lost");
        throw new IOException("no response");
      }
      System.out.println("  provider: same idempotency key, so no second refund");
      return "refund-" + request.key();
    }

    /**
     * Returns how long the provider keeps idempotency keys. Within that time, the engine can retry
     * a request whose outcome is unknown.
     */
    @Override
    public Duration keyLifetime() {
      return Duration.ofDays(1);
    }
  }
}
