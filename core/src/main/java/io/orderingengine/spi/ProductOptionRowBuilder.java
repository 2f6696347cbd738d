package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A copy of an option's row whose sale and count columns can be assigned. Not thread-safe. */
final class ProductOptionRowBuilder {
  private final ProductOptionRow row;
  boolean onSale;
  Instant modifiedAt;
  @Nullable Long perCustomer;
  @Nullable Long limitOptionId;
  @Nullable Instant countedAt;
  @Nullable Long shortage;
  @Nullable Long countVersion;

  ProductOptionRowBuilder(ProductOptionRow row) {
    this.row = row;
    onSale = row.onSale();
    modifiedAt = row.modifiedAt();
    perCustomer = row.perCustomer();
    limitOptionId = row.limitOptionId();
    countedAt = row.countedAt();
    shortage = row.shortage();
    countVersion = row.countVersion();
  }

  ProductOptionRow build() {
    return new ProductOptionRow(
        row.id(),
        row.productId(),
        row.optionValue(),
        row.price(),
        row.stock(),
        onSale,
        row.externalId(),
        row.createdAt(),
        modifiedAt,
        row.itemName(),
        perCustomer,
        limitOptionId,
        countedAt,
        shortage,
        countVersion);
  }
}
