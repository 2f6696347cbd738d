package io.orderingengine.soak;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Simulates the days after a sale by advancing a clock. Pending refunds are sent, an operator
 * resolves refunds with an unknown outcome, webhooks arrive, some refunds fail, and some orders are
 * refunded in the provider's dashboard. Only the clock is thread-safe.
 */
final class RefundSettlementSimulator {
  private static final int MAX_ROUNDS = 12;
  private static final Duration AFTER_KEYS_EXPIRED = Duration.ofMinutes(10);
  private static final int PAGE = 1_000;

  private final Set<PaymentEvent> delivered = new HashSet<>();
  private volatile Duration skipped = Duration.ZERO;
  private long lookups;

  /** Returns the clock for the provider and the engine. */
  Clock clock() {
    InstantSource time = () -> Instant.now().plus(skipped);
    return time.withZone(ZoneOffset.UTC);
  }

  /** Returns the number of refunds that the simulated operator has looked up at the provider. */
  long lookups() {
    return lookups;
  }

  /**
   * Runs the simulation. Refunds are sent before any webhook is delivered, so that the engine must
   * recover from lost responses without the help of webhooks.
   */
  void run(OrderingEngine engine, FaultyCardProvider provider) {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(provider);
    Payments payments = engine.payments();
    sendAll(engine, provider, FaultyCardProvider.LEASE);
    deliverWebhooks(payments, provider);
    provider.failSomeRefunds();
    deliverWebhooks(payments, provider);
    sendAll(engine, provider, AFTER_KEYS_EXPIRED);
    provider.refundSomeInDashboard();
    deliverWebhooks(payments, provider);
    sendAll(engine, provider, AFTER_KEYS_EXPIRED);
  }

  /** Delivers each order's undelivered events, newest first. */
  private void deliverWebhooks(Payments payments, FaultyCardProvider provider) {
    for (OrderId order : provider.orders()) {
      List<PaymentEvent> events = provider.eventsOfOrder(order);
      for (int i = events.size() - 1; i >= 0; i--) {
        if (delivered.add(events.get(i))) {
          payments.record(order, events.get(i)).orElseThrow();
        }
      }
    }
  }

  /**
   * Sends refunds until none is pending. Each round advances the clock twice as far as the previous
   * round, to keep up with the engine's exponential backoff.
   */
  private void sendAll(OrderingEngine engine, FaultyCardProvider provider, Duration firstPause) {
    Payments payments = engine.payments();
    for (int round = 0; round < MAX_ROUNDS && !pending(payments).isEmpty(); round++) {
      skipped = skipped.plus(firstPause.multipliedBy(1L << round));
      while (engine.maintenance().runOnce(MaintenanceTask.REFUNDS).hasMore()) {
        // Repeat until no more refunds are due.
      }
      pending(payments).stream()
          .filter(refund -> refund.status() == PendingRefund.Status.NEEDS_OPERATOR)
          .forEach(refund -> resolve(payments, provider, refund));
    }
  }

  private static List<PendingRefund> pending(Payments payments) {
    return Page.stream(PageRequest.oldestFirst(PAGE), payments::pendingRefunds).toList();
  }

  /**
   * Copies the order's payment events from the provider into the engine, and then retries the
   * refund. The engine rejects the retry if those events show that the refund was already made.
   */
  private void resolve(Payments payments, FaultyCardProvider provider, PendingRefund refund) {
    lookups++;
    for (PaymentEvent event : provider.eventsOfOrder(refund.orderId())) {
      payments.record(refund.orderId(), event).orElseThrow();
    }
    var unused = payments.retryRefund(refund.id());
  }
}
