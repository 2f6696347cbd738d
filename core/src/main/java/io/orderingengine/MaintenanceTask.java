package io.orderingengine;

/** One task of the {@link Maintenance}. Later versions may add tasks. */
public enum MaintenanceTask {
  /** Cancels placed orders that were not paid in time, every 10 seconds. Always enabled. */
  EXPIRY,

  /**
   * Sends pending refunds, every minute and after {@link
   * io.orderingengine.payment.Payments#retryRefund}. Enabled by {@link
   * OrderingEngineBuilder#refundHandler}.
   */
  REFUNDS,

  /**
   * Delivers the events of all processes, polling four times per second. Enabled by {@link
   * OrderingEngineBuilder#eventDelivery}.
   */
  EVENTS,

  /**
   * Deletes old idempotency keys, every 10 minutes. Enabled by {@link
   * OrderingEngineBuilder#forgetKeysAfter}.
   */
  KEY_PURGE,

  /**
   * Merges the counts of sold units and deletes expired counts, every 10 minutes. Enabled by {@link
   * OrderingEngineBuilder#bestSellers}.
   */
  BEST_SELLER_COMPACTION
}
