package io.orderingengine.jdbi.imports;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An order item read from the source shop.
 *
 * @param discount the item's own discount, at most its total price
 * @param tax the tax added to the price
 * @param returned the number of units returned
 * @param name the item's name at the time of sale, or null
 */
record SourceOrderItem(
    long id,
    CatalogCopier.CopiedOption option,
    long unitPrice,
    long quantity,
    long discount,
    long tax,
    long returned,
    @Nullable String name,
    Instant createdAt) {
  /**
   * The maximum total price of an item, chosen so that the sum of a thousand items fits in a {@code
   * long}.
   */
  private static final long MAX_TOTAL_PRICE = Long.MAX_VALUE >> 10;

  /**
   * Reads an order item. If the quantity or price is invalid, reports an import problem and returns
   * null.
   */
  static @Nullable SourceOrderItem of(
      SourceRow row, Instant ordered, CatalogCopier catalog, ImportIdGenerator ids) {
    long quantity = row.count("quantity");
    long price = row.amount("unit_price");
    if (quantity <= 0 || price < 0) {
      row.report(ImportProblem.ITEM_EMPTY);
      return null;
    }
    if (price > MAX_TOTAL_PRICE / quantity) {
      row.report(ImportProblem.OUT_OF_RANGE, "unit_price");
      return null;
    }
    return new SourceOrderItem(
        row.id() == 0 ? ids.next() : row.id(),
        catalog.of(row),
        price,
        quantity,
        Math.min(price * quantity, Math.abs(row.amount("discount_amount"))),
        Math.max(0, row.amount("charge_amount")),
        Math.min(quantity, Math.max(0, row.count("refunded_quantity"))),
        row.text("name"),
        row.has("created_at") ? row.time("created_at", "modified_at") : ordered);
  }

  /** Creates a placeholder item for an order without items. */
  static SourceOrderItem unknown(
      SourceRow order, Instant ordered, CatalogCopier catalog, ImportIdGenerator ids) {
    order.report(ImportProblem.ORDER_WITHOUT_ITEMS);
    long price = Math.max(0, order.amount("payment_amount"));
    return new SourceOrderItem(ids.next(), catalog.unknown(), price, 1, 0, 0, 0, null, ordered);
  }

  long price() {
    return unitPrice * quantity;
  }
}
