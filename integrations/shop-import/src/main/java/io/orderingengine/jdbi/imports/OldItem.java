package io.orderingengine.jdbi.imports;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An item of an order.
 *
 * @param discount the item's own discount, at most its total price
 * @param tax the tax added to the price
 * @param returned the number of units returned
 * @param name the item's name at the time of sale, or null
 */
record OldItem(
    long id,
    CatalogCopy.Option option,
    long unitPrice,
    long quantity,
    long discount,
    long tax,
    long returned,
    @Nullable String name,
    Instant createdAt) {
  /** The highest total price of an item, so that the sum of a thousand items fits into 64 bits. */
  private static final long MOST = Long.MAX_VALUE >> 10;

  /** Returns null if there is nothing to copy. */
  static @Nullable OldItem of(OldRow row, Instant ordered, CatalogCopy catalog, NewIds ids) {
    long quantity = row.count("quantity");
    long price = row.amount("unit_price");
    if (quantity <= 0 || price < 0) {
      row.report(Problem.ITEM_EMPTY);
      return null;
    }
    if (price > MOST / quantity) {
      row.report(Problem.OUT_OF_RANGE, "unit_price");
      return null;
    }
    return new OldItem(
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
  static OldItem unknown(OldRow order, Instant ordered, CatalogCopy catalog, NewIds ids) {
    order.report(Problem.ORDER_WITHOUT_ITEMS);
    long price = Math.max(0, order.amount("payment_amount"));
    return new OldItem(ids.next(), catalog.unknown(), price, 1, 0, 0, 0, null, ordered);
  }

  long price() {
    return unitPrice * quantity;
  }
}
