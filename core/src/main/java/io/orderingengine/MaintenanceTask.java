package io.orderingengine;

/** A background task that {@link Maintenance} runs. Later versions may add tasks. */
public enum MaintenanceTask {
  /**
   * Cancels placed orders that were not paid in time, and closes open payments if there is a {@link
   * OrderingEngineBuilder#paymentCloser}. Runs every 10 seconds, and is always enabled.
   */
  EXPIRY,

  /**
   * Sends pending refunds to the payment provider. Runs every minute and after {@link
   * io.orderingengine.payment.Payments#retryRefund}. Enabled by {@link
   * OrderingEngineBuilder#refundHandler}.
   */
  REFUNDS,

  /**
   * Delivers events from the transactional outbox, including events that other processes wrote.
   * Polls four times per second. Enabled by {@link OrderingEngineBuilder#eventDelivery}.
   */
  EVENTS,

  /**
   * Deletes old idempotency keys. Runs every 10 minutes. Enabled by {@link
   * OrderingEngineBuilder#forgetKeysAfter}.
   */
  KEY_PURGE,

  /**
   * Merges the sales counts from which the best-seller list is computed, and deletes expired
   * counts. Runs every 10 minutes, and does nothing while the shop's {@linkplain
   * OrderingEngineBuilder#bestSellers best sellers} are off.
   */
  BEST_SELLER_COMPACTION
}
