package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change of a stock that is no order; the first one is the opening stock. A stock is the sum of
 * those that belong to no order, less the units in orders that are not cancelled.
 *
 * @param units the difference, positive or negative
 * @param orderId the order whose units came back, or null
 * @param reason why it was changed by hand, or null
 */
public record StockAdjustmentRow(
    long id,
    long productDetailId,
    long units,
    Instant createdAt,
    @Nullable Long orderId,
    @Nullable String reason)
    implements Row {
  /**
   * A change without a reason.
   *
   * @deprecated Use the canonical constructor, which also takes {@code orderId} and {@code reason}.
   */
  @Deprecated
  public StockAdjustmentRow(long id, long productDetailId, long units, Instant createdAt) {
    this(id, productDetailId, units, createdAt, null, null);
  }
}
