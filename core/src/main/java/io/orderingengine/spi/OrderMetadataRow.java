package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code order_metadata}: one key of an order's metadata. The order's version keeps its
 * keys unique. A removed or erased key leaves a row with two nulls, which a later key reuses.
 *
 * @param metadataKey the key, or null
 * @param metadataValue the value, or null. It is personal data, so {@link #toString} omits it
 */
public record OrderMetadataRow(
    long id,
    long orderId,
    @Column(Column.Kind.STATE) @Nullable String metadataKey,
    @Column(Column.Kind.STATE) @Nullable String metadataValue,
    Instant createdAt)
    implements OrderFactRow {

  @Override
  public String toString() {
    return "OrderMetadataRow[id=" + id + ", orderId=" + orderId + ", createdAt=" + createdAt + "]";
  }
}
