package io.orderingengine.catalog;

import io.orderingengine.value.Rejection;

/**
 * The option's current stock differs from the expected stock passed to {@link
 * Catalog#compareAndSetStock}.
 *
 * @param optionId the option
 * @param expected the expected stock
 * @param actual the current stock
 */
public record StockChanged(ProductOptionId optionId, long expected, long actual)
    implements Rejection {
  @Override
  public String code() {
    return "STOCK_CHANGED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "The stock of option %s has changed from %s to %s. Review it and try again."
        .formatted(optionId, expected, actual);
  }
}
