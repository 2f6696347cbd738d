package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.PriceChanged;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.value.Money;
import org.jspecify.annotations.Nullable;

/**
 * Sets an option's unit price. Does nothing if the price is unchanged.
 *
 * @param expected the price that the option must have, or null for any price
 */
record ChangePrice(ProductOptionId id, Money price, @Nullable Money expected)
    implements ProductOptionCommand {
  static final String KIND = "change-price";

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public Decision<ProductOption> decide(ProductOptionRow row, DecisionContext context) {
    if (expected != null && expected.amount() != row.price()) {
      return Decision.reject(new PriceChanged(id, expected, Money.of(row.price())));
    }
    long amount = price.amount();
    return row.price() == amount
        ? unchanged(row, context)
        : update(
            row, row.withPrice(amount, context.now()), EventType.PRICE_CHANGED, amount, context);
  }
}
