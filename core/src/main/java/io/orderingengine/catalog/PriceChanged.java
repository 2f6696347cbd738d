package io.orderingengine.catalog;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The option's current price differs from the expected price passed to {@link
 * Catalog#compareAndSetPrice}.
 *
 * @param optionId the option
 * @param expected the expected price
 * @param actual the current price
 */
public record PriceChanged(ProductOptionId optionId, Money expected, Money actual)
    implements Rejection {
  @Override
  public String code() {
    return "PRICE_CHANGED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "The price of option %s has changed from %s to %s. Review it and try again."
        .formatted(optionId, expected, actual);
  }
}
