package io.orderingengine.examples.shop.demo;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The provider's side of a payment, in memory. A real provider is called over the network. */
final class FakeProvider {
  static final String GOOD_CARD = "4242";

  /** A card that is charged, but whose webhook is lost. */
  static final String SILENT_CARD = "0341";

  static final String BANK_DEBIT = "debit";
  static final String ID_PREFIX = "card-payment-";
  private static final int MAX_PAYMENTS = 10_000;

  enum Status {
    OPEN,
    PROCESSING,
    PAID,
    CANCELLED
  }

  record Payment(OrderId order, Money amount, Status status) {}

  private final Map<String, Payment> payments = new LinkedHashMap<>();
  private final Consumer<String> webhook;

  /** Creates a provider that sends the id of each successful payment to the webhook. */
  FakeProvider(Consumer<String> webhook) {
    this.webhook = webhook;
  }

  /**
   * Creates a payment, and returns its id. The same idempotency key returns the same payment,
   * unless that payment was cancelled.
   */
  synchronized String begin(OrderId order, Money amount, String key) {
    String id = ID_PREFIX + key;
    for (int attempt = 2; status(id) == Status.CANCELLED; attempt++) {
      id = ID_PREFIX + key + "-" + attempt;
    }
    payments.putIfAbsent(id, new Payment(order, amount, Status.OPEN));
    if (payments.size() > MAX_PAYMENTS) {
      payments.remove(payments.keySet().iterator().next());
    }
    return id;
  }

  synchronized Optional<Payment> find(String id) {
    return Optional.ofNullable(payments.get(id));
  }

  /** Returns null for an unknown payment. All payments are lost at a restart. */
  @Nullable Status status(String id) {
    return find(id).map(Payment::status).orElse(null);
  }

  /** Pays an open payment. Returns false if the card is declined. */
  boolean submit(String id, String card) {
    switch (card) {
      case GOOD_CARD -> succeed(id, Status.OPEN);
      case SILENT_CARD -> move(id, Status.OPEN, Status.PAID);
      case BANK_DEBIT -> {
        if (move(id, Status.OPEN, Status.PROCESSING)) {
          CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES)
              .execute(() -> succeed(id, Status.PROCESSING));
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Cancels a payment, unless the customer has submitted it. */
  void cancel(String id) {
    move(id, Status.OPEN, Status.CANCELLED);
  }

  private void succeed(String id, Status from) {
    if (move(id, from, Status.PAID)) {
      try {
        webhook.accept(id);
      } catch (RuntimeException e) {
        LoggerFactory.getLogger(FakeProvider.class).warn("The webhook of {} has failed", id, e);
      }
    }
  }

  private synchronized boolean move(String id, Status from, Status to) {
    Payment payment = payments.get(id);
    if (payment == null || payment.status() != from) {
      return false;
    }
    payments.put(id, new Payment(payment.order(), payment.amount(), to));
    return true;
  }
}
