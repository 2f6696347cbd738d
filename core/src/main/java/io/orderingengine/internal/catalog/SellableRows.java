package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import org.jspecify.annotations.Nullable;

/** Keeps the commands that sell, price or stock goods away from the product of top-ups. */
final class SellableRows {
  private SellableRows() {}

  /** Returns false for the option of top-ups, and for its product, which has the same id. */
  static boolean mayHaveId(long id) {
    return id != ProductOptionId.TOP_UP.value();
  }

  /** Returns an option or a product, or null if it is missing or belongs to top-ups. */
  static <R extends Row> @Nullable R find(Table<R> table, long id, DecisionContext context) {
    return mayHaveId(id) ? context.find(table, id) : null;
  }
}
