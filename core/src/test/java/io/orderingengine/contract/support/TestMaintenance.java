package io.orderingengine.contract.support;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.event.Delivery;
import io.orderingengine.payment.RefundHandler;
import java.time.Duration;

/**
 * Runs one maintenance task once, on the calling thread. The engine keeps the given handler,
 * delivery or age for later runs. The methods that return a count throw if anything fails.
 */
public final class TestMaintenance {
  private TestMaintenance() {}

  /** Cancels the orders that were not paid in time, and returns their number. */
  public static int expireOrders(OrderingEngine engine) {
    return engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders();
  }

  /** Deletes the idempotency keys that have reached {@code age}, and returns their number. */
  public static int purgeKeys(OrderingEngine engine, Duration age) {
    MaintenanceSettings.of(engine.maintenance()).forgetKeysAfter(age);
    return engine.maintenance().runOnce(MaintenanceTask.KEY_PURGE).orElseThrow().purgedKeys();
  }

  /** Sends the refunds that are ready, and returns the number that the provider accepted. */
  public static int sendRefunds(OrderingEngine engine, RefundHandler handler) {
    return trySendRefunds(engine, handler).orElseThrow().sentRefunds();
  }

  /** Sends the refunds that are ready, and reports failures instead of throwing. */
  public static MaintenanceReport trySendRefunds(OrderingEngine engine, RefundHandler handler) {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(handler);
    return engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
  }

  /** Delivers the pending events, and returns their number. */
  public static int deliverEvents(OrderingEngine engine, Delivery delivery) {
    return tryDeliverEvents(engine, delivery).orElseThrow().deliveredEvents();
  }

  /** Delivers the pending events, and reports failures instead of throwing. */
  public static MaintenanceReport tryDeliverEvents(OrderingEngine engine, Delivery delivery) {
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(delivery);
    return engine.maintenance().runOnce(MaintenanceTask.EVENTS);
  }
}
